package dev.bourse.platform.bus;

/** Counts the batches that receivers dropped or missed, as metrics. */
public interface FlowCounters {
    /** A repeated batch was dropped. */
    void duplicate(Stage stage);

    /** A batch from an earlier owner of the partition was dropped. */
    void staleEpoch(Stage stage);

    /** A batch arrived before its predecessors, which were requested again. */
    void gap(Stage stage);

    /** Batches were lost, because neither the sender nor a log has them any more. */
    void lost(Stage stage, long batches);

    /** A request to attach or to observe was not answered. */
    void senderAbsent(Stage stage);

    /** A batch was not sent to an observer, because its window was full. */
    default void withheld(Stage stage) {}

    /** An observer got a conflated batch, in place of missed batches or of a very large one. */
    default void conflated(Stage stage) {}

    /** An observer was removed, because it had stopped acknowledging batches. */
    default void observerRemoved(Stage stage) {}

    /** The number of rows in flight to observers changed by {@code more}. */
    default void observerRows(Stage stage, int more) {}

    /** Counts nothing, for benchmarks. */
    FlowCounters NONE = new FlowCounters() {
        @Override
        public void duplicate(Stage stage) {}

        @Override
        public void staleEpoch(Stage stage) {}

        @Override
        public void gap(Stage stage) {}

        @Override
        public void lost(Stage stage, long batches) {}

        @Override
        public void senderAbsent(Stage stage) {}
    };
}
