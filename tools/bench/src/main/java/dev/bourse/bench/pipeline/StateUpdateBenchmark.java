package dev.bourse.bench.pipeline;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.instrument.TickOutcome;
import dev.bourse.state.partition.StatePartition;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Time for a tick in the state group, alone and in the batches of a partition. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class StateUpdateBenchmark {
    private static final int BATCH = 256;
    private static final Partitions PARTITIONS = new Partitions(1);
    private static final long START = 1_700_000_000_000L;

    /** Instruments of the partition: one, and 1/64 of 5,000. */
    @Param({"1", "78"})
    public int instruments;

    /**
     * Milliseconds of event time between two ticks of an instrument. With 60,000, each tick is in another bucket of all
     * windows.
     */
    @Param({"1", "60000"})
    public int millis;

    private final StatePartition partition = new StatePartition(0, PARTITIONS, StateRules.DEFAULT);
    private final TickBatchBuilder builder = new TickBatchBuilder(BATCH);
    private InstrumentState[] states = new InstrumentState[0];
    private long[] sequences = new long[0];
    private long[] prices = new long[0];
    private final long[] record = new long[StateRules.DEFAULT.layout().stride()];
    private long random = 1;
    private int next;

    /** Adds the instruments. */
    @Setup
    public void fill() {
        states = new InstrumentState[instruments];
        sequences = new long[instruments];
        prices = new long[instruments];
        for (int id = 0; id < instruments; id++) {
            partition.add(new Instrument(id, "S" + id, 2, 0, 1, 1, 0));
            states[id] = partition.find(id).orElseThrow();
            prices[id] = 10_000;
        }
    }

    /** Generates a tick only. All other results include this time. */
    @Benchmark
    public long tickAlone() {
        int id = step();
        return prices[id] + time(id) + size();
    }

    /** Applies a tick to the state of its instrument. */
    @Benchmark
    public TickOutcome tick() {
        int id = step();
        return states[id].apply(1, sequences[id], time(id), prices[id], size(), TickFlags.TRADE);
    }

    /** Applies a tick and writes the record of the state. */
    @Benchmark
    public long[] tickAndRecord() {
        int id = step();
        states[id].apply(1, sequences[id], time(id), prices[id], size(), TickFlags.TRADE);
        states[id].write(record, 0);
        return record;
    }

    /** Makes a batch of 256 ticks only. The result of {@link #batch} includes this time. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public TickBatch batchAlone() {
        for (int i = 0; i < BATCH; i++) {
            int id = step();
            builder.add(id, sequences[id], time(id), prices[id], size(), TickFlags.TRADE, 0);
        }
        return builder.build(new BatchHeader(0, 1, 1, 0, 0, 0));
    }

    /** Applies a batch of 256 ticks to the partition, up to the records that it sends. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public StatePartition.Applied batch() {
        return partition.apply(batchAlone());
    }

    /** Returns the next instrument, and changes its price by -3 to 4. */
    private int step() {
        int id = next;
        next = id + 1 == instruments ? 0 : id + 1;
        random ^= random << 13;
        random ^= random >>> 7;
        random ^= random << 17;
        prices[id] = Math.max(1, prices[id] + (random & 7) - 3);
        sequences[id]++;
        return id;
    }

    private long time(int id) {
        return START + sequences[id] * millis;
    }

    private long size() {
        return 1 + (random >>> 60);
    }
}
