package dev.bourse.data.file;

import dev.bourse.data.layout.Row;
import java.io.IOException;
import java.util.function.Predicate;

/** The rows of a file, which can be read more than once. {@code toString} describes the format. */
interface RowSource {
    /** Receives the parts of a file that are no rows. */
    @FunctionalInterface
    interface Faults {
        void malformed(long number, String text, String detail);
    }

    /** Passes on the rows in the order of the file, until the receiver returns false. */
    void scan(Predicate<Row> rows, Faults faults) throws IOException;
}
