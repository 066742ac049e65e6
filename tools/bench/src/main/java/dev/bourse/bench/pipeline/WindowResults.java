package dev.bourse.bench.pipeline;

import dev.bourse.bench.pipeline.PipelineRun.Passed;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The number and a checksum of each instrument's outputs, and the time from the first tick to the last output. The
 * outputs of an instrument come from one thread at a time.
 */
final class WindowResults {
    private static final int STALL_SECONDS = 20;

    /** Longs for each instrument, so that two threads do not write to one cache line. */
    private static final int STRIDE = 16;

    private final long[] sums;
    private final int rounds;
    private final AtomicInteger unfinished;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CompletableFuture<Passed> passed = new CompletableFuture<>();
    private volatile long beganNanos;
    private volatile long beganCpuNanos;

    /** @param rounds ticks of each instrument */
    WindowResults(int instruments, int rounds) {
        this.sums = new long[instruments * STRIDE];
        this.rounds = rounds;
        this.unfinished = new AtomicInteger(instruments);
    }

    int instruments() {
        return sums.length / STRIDE;
    }

    int rounds() {
        return rounds;
    }

    /** Marks the start. Only the first call has an effect. */
    void begin() {
        if (!started.get() && started.compareAndSet(false, true)) {
            beganNanos = System.nanoTime();
            beganCpuNanos = PipelineRun.cpuNanos();
        }
    }

    void addAll(StateBatch states) {
        for (int i = 0; i < states.size(); i++) {
            add(new WindowValues(
                    states.instrument(i),
                    states.value(i, StateField.SEQUENCE),
                    states.value(i, StateField.LAST),
                    states.value(i, StateField.SESSION_HIGH),
                    states.value(i, StateField.SESSION_LOW),
                    states.value(i, StateField.AVERAGE_1M),
                    states.value(i, StateField.AVERAGE_5M),
                    states.value(i, StateField.AVERAGE_15M),
                    states.value(i, StateField.AVERAGE_60M)));
        }
    }

    void add(WindowValues values) {
        int at = values.instrument() * STRIDE;
        sums[at] = 31 * sums[at] + values.hashCode();
        if (++sums[at + 1] == rounds && unfinished.decrementAndGet() == 0) {
            passed.complete(new Passed((System.nanoTime() - beganNanos) / 1e9, PipelineRun.cpuNanos() - beganCpuNanos));
        }
    }

    /** Waits until all outputs have arrived. Fails if they stop before. */
    Passed await() {
        for (long before = -1; before < received(); ) {
            before = received();
            Optional<Passed> result = PipelineRun.await(Future.fromCompletionStage(passed.thenApply(Optional::of)
                    .completeOnTimeout(Optional.empty(), STALL_SECONDS, TimeUnit.SECONDS)));
            if (result.isPresent()) {
                return result.get();
            }
        }
        throw new IllegalStateException("no output for " + STALL_SECONDS + " s, after " + received() + " of "
                + (long) instruments() * rounds + ". " + unfinished + " instruments are incomplete");
    }

    /** The number of outputs so far. It can be a little behind, because another thread may be counting. */
    private long received() {
        return IntStream.range(0, instruments())
                .mapToLong(instrument -> sums[instrument * STRIDE + 1])
                .sum();
    }

    void requireSame(WindowResults other) {
        int at = Arrays.mismatch(sums, other.sums);
        if (at >= 0) {
            throw new IllegalStateException("the contenders have different windows for instrument " + at / STRIDE);
        }
    }
}
