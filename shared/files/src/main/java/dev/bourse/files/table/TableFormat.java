package dev.bourse.files.table;

import dev.bourse.files.library.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The formats in which a table can be written. */
public enum TableFormat {
    CSV,
    PARQUET,
    /** The IPC file format, also known as Feather. */
    ARROW;

    /**
     * Creates or replaces the file of a table, such as {@code bars.parquet}. It is complete when it is closed.
     *
     * @throws IOException also if this installation lacks a library that the format needs
     */
    public TableWriter create(Path directory, String name, List<Column> columns) throws IOException {
        Path file = directory.resolve(name + "." + this);
        try {
            requireLibraries();
        } catch (IOException missing) {
            throw new IOException(file + " cannot be written: " + missing.getMessage(), missing);
        }
        return new TableWriter(file, this, columns);
    }

    private void requireLibraries() throws IOException {
        if (this == PARQUET) {
            Library.DUCKDB.require("Parquet");
        } else if (this == ARROW) {
            Library.DUCKDB.require("Arrow");
            Library.ARROW.require("Arrow");
        }
    }

    /** The name in options, which is also the extension of the files. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
