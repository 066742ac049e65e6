package dev.bourse.files;

import dev.bourse.files.layout.PlainTrades;
import dev.bourse.files.layout.Row;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The rows of a file, which can be read more than once. {@code toString} describes the format. */
interface RowSource {
    /** Receives the parts of a file that cannot be read as rows. */
    @FunctionalInterface
    interface Faults {
        void malformed(long number, String text, String detail);
    }

    /** Passes on the rows in the order of the file, until the receiver returns false. */
    void scan(Predicate<Row> rows, Faults faults) throws IOException;

    /**
     * Passes on each row once and in order. If the source supports the shortcut, a row is offered there first. All
     * other rows go to the receiver.
     */
    default void scan(Predicate<Row> rows, Faults faults, Supplier<Optional<PlainTrades>> shortcut) throws IOException {
        scan(rows, faults);
    }
}
