package dev.bourse.exchange.sequencer;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.CLibrary;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;
import java.util.concurrent.ThreadFactory;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the matching thread on one processor, if the operator has named one. Immutable.
 *
 * <p>On Linux, a new thread inherits the processors of the thread that starts it. So whatever the matching thread can
 * start must call {@link #release} first.
 */
final class CpuPin {
    private static final Logger LOG = LoggerFactory.getLogger(CpuPin.class);
    private static final int MASK_BYTES = (NodeOptions.NodeResources.MAX_CPU + 1) / Byte.SIZE;

    /** Stands for the calling thread in the functions of the C library. */
    private static final int THIS_THREAD = 0;

    private final int cpu;
    /** The processors of all other threads. */
    private final long[] usual;

    private CpuPin(int cpu, long[] usual) {
        this.cpu = cpu;
        this.usual = usual;
    }

    /**
     * Returns the pin for a processor, or one that does nothing if the number is negative. It tries the processor,
     * because an isolated one is allowed although no thread has it by default.
     *
     * @throws StartFailure if the processor cannot be used
     */
    static CpuPin of(int cpu) {
        if (cpu < 0) {
            return new CpuPin(cpu, new long[0]);
        }
        String system = System.getProperty("os.name");
        if (!system.equals("Linux")) {
            throw new StartFailure(
                    "exchange.matching-cpu must be -1 on " + system + ", because it needs Linux, but is " + cpu);
        }
        try {
            CpuPin pin = new CpuPin(cpu, allowed());
            pin.pin();
            allow(pin.usual);
            return pin;
        } catch (IOException refused) {
            throw new StartFailure(refusal(cpu, refused), refused);
        }
    }

    /** Returns a factory of pinned threads. One that cannot be pinned reports an error that ends the node. */
    ThreadFactory threads(ThreadFactory plain, ErrorHandler errors) {
        return work -> plain.newThread(() -> {
            try {
                pin();
            } catch (IOException refused) {
                errors.onError(new RecordedOutputs.NodeFailure(refusal(cpu, refused)));
            }
            work.run();
        });
    }

    /** Lets the calling thread use the processors of all other threads. */
    void release() {
        try {
            if (cpu >= 0) {
                allow(usual);
            }
        } catch (IOException refused) {
            LOG.warn("pinned thread {} to CPU {}", Thread.currentThread().getName(), cpu, refused);
        }
    }

    private void pin() throws IOException {
        if (cpu >= 0) {
            BitSet only = new BitSet();
            only.set(cpu);
            allow(only.toLongArray());
        }
    }

    private static long[] allowed() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mask = arena.allocate(MASK_BYTES, Long.BYTES);
            CLibrary.call("sched_getaffinity", THIS_THREAD, mask.byteSize(), mask.address());
            return mask.toArray(ValueLayout.JAVA_LONG);
        }
    }

    private static void allow(long[] cpus) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mask = arena.allocateFrom(ValueLayout.JAVA_LONG, cpus);
            CLibrary.call("sched_setaffinity", THIS_THREAD, mask.byteSize(), mask.address());
        }
    }

    private static String refusal(int cpu, IOException cause) {
        return "exchange.matching-cpu must be an online CPU that this process may use, but is " + cpu + " ("
                + cause.getMessage() + ")";
    }
}
