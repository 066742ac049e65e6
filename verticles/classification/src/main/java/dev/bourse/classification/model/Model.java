package dev.bourse.classification.model;

import java.util.List;
import java.util.Map;

/** A trained model or a program that puts rows of numbers into classes. Safe for all threads. */
public interface Model extends AutoCloseable {
    /** The class of a row without a result. Its instrument stays in its class. */
    int NO_CLASS = -1;

    /** The names of the inputs, in the order of the columns of a row. */
    List<String> inputs();

    /** Whether the model is declared to work without an input. */
    default boolean isOptional(String input) {
        return false;
    }

    /** Whether more threads make the model faster. */
    default boolean isParallel() {
        return true;
    }

    /** Whether an input may be a window of bars. */
    default boolean readsBars() {
        return false;
    }

    /** The names of the classes. */
    List<String> classes();

    /** The texts that the author has stored in the file, by name. */
    Map<String, String> properties();

    /**
     * Classifies rows. The results have one element for each row.
     *
     * @param classes receives the class of each row, as an index into {@link #classes}, or {@link #NO_CLASS}
     * @param strengths receives the strength of each result in 1/10,000, such as its probability
     * @throws IllegalStateException if the model fails and cannot {@linkplain ModelRows#fail name the row}
     * @throws UnresponsiveException if the model hangs or cannot run at all
     */
    void classify(ModelRows rows, int[] classes, long[] strengths);

    /** Frees the memory of the model. */
    @Override
    void close();
}
