package dev.bourse.files.table;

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

    /** Creates or replaces the file of a table, such as {@code bars.parquet}. It is complete when it is closed. */
    public TableWriter create(Path directory, String name, List<Column> columns) throws IOException {
        return new TableWriter(directory.resolve(name + "." + this), this, columns);
    }

    /** The name in options, which is also the extension of the files. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
