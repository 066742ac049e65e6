package dev.bourse.bench.core;

import java.lang.management.ManagementFactory;

/** A core that is measured with a stream of commands on the calling thread. */
abstract class CoreContender {
    private static final com.sun.management.ThreadMXBean THREADS =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    /**
     * Costs of the timed commands.
     *
     * @param nanos elapsed time
     * @param processorNanos processor time
     * @param bytes allocated bytes for a command in the second half
     */
    record Cost(long nanos, long processorNanos, double bytes) {}

    abstract String name();

    /** Starts with an empty exchange and applies the untimed commands. */
    abstract void prepare(CommandStream stream);

    /** Applies the commands from {@code from} to before {@code to}. */
    abstract void run(CommandStream stream, int from, int to);

    /** Results of the last run, for comparison with the other contenders. */
    abstract String outcome();

    /** Starts with an empty exchange, applies the untimed commands, then measures the timed ones. */
    @SuppressWarnings("CallToSystemGc") // The garbage of one contender must not slow down the next one.
    final Cost run(CommandStream stream) {
        int middle = stream.timedFrom() + (stream.count() - stream.timedFrom()) / 2;
        prepare(stream);
        System.gc();
        long cpu = THREADS.getCurrentThreadCpuTime();
        long start = System.nanoTime();
        run(stream, stream.timedFrom(), middle);
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        run(stream, middle, stream.count());
        long nanos = System.nanoTime() - start;
        cpu = THREADS.getCurrentThreadCpuTime() - cpu;
        allocated = THREADS.getCurrentThreadAllocatedBytes() - allocated;
        return new Cost(nanos, cpu, allocated / (double) (stream.count() - middle));
    }
}
