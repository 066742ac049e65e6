package dev.bourse.exchange.sequencer;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The configured heap of this process. */
final class Heap {
    /** Memory outside the heaps of a node and its child process, including the media driver's buffers. */
    private static final long NATIVE_BYTES = 768L << 20;

    private static final long MIN_CHILD_BYTES = 64L << 20;

    private Heap() {}

    /**
     * Returns the heap for a child process: as much as this process has, if the machine or container has room for it. A
     * child that runs out of heap fails alone, but a container that runs out of memory is killed as a whole.
     */
    static long maxBytesOfChild() {
        long total =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        long room = total - Runtime.getRuntime().totalMemory() - NATIVE_BYTES;
        return Math.max(MIN_CHILD_BYTES, Math.min(room, maxBytes()));
    }

    /**
     * Returns the configured maximum. {@link Runtime#maxMemory} can be smaller, because some collectors subtract their
     * own spaces.
     */
    static long maxBytes() {
        return Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxHeapSize")
                .getValue());
    }
}
