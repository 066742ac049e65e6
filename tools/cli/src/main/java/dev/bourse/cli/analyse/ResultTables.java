package dev.bourse.cli.analyse;

import dev.bourse.files.table.TableFormat;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/** The tables that an analysis writes, and their place and format. */
record ResultTables(Set<Table> tables, Path directory, TableFormat format) {
    enum Table {
        BARS,
        STATES,
        SIGNALS,
        SCORECARD;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    boolean has(Table table) {
        return tables.contains(table);
    }
}
