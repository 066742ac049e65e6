package dev.bourse.classification.model;

import java.util.List;
import java.util.Map;

/** A trained model or program that classifies rows of numbers. Implementations must be thread-safe. */
public interface Model extends AutoCloseable {
    /** Marks a row without a result. The instrument keeps its current class. */
    int NO_CLASS = -1;

    /** The input names, in column order. */
    List<String> inputs();

    /** Whether the model can run when this input is missing. */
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

    /** The metadata stored in the model file, by key. */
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

    /** Frees the model's memory. */
    @Override
    void close();
}
