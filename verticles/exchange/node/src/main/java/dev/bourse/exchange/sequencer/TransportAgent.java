package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.wake.SharedAgent;
import dev.bourse.exchange.wake.Wakeups;
import io.aeron.CncFileDescriptor;
import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;

/** Runs the media driver and the archive in one duty cycle, and wakes the other threads when there is work for them. */
final class TransportAgent extends SharedAgent {

    private final @Nullable AgentInvoker driver;
    private final AgentInvoker archive;
    private final Wakeups wakeups;
    private final BooleanSupplier isArchiveThread;

    /** A mapping of its own, because a driver or an archive that fails unmaps its counters. */
    private final MappedByteBuffer mapping;

    private final RingBuffer driverCommands;
    private final AtomicCounter receivedBytes;
    private final AtomicCounter replayedBytes;
    private long replayed;
    private long unannounced;

    /**
     * @param archive an archive that invokes the driver, unless that has its own thread
     * @param isArchiveThread whether the calling thread is the archive's thread. The archive refuses calls from a
     *     second thread
     */
    TransportAgent(MediaDriver mediaDriver, Archive archive, Wakeups wakeups, BooleanSupplier isArchiveThread) {
        this.isArchiveThread = isArchiveThread;
        driver = archive.context().mediaDriverAgentInvoker();
        this.archive = archive.invoker();
        this.wakeups = wakeups;
        mapping = IoUtil.mapExistingFile(
                new File(mediaDriver.aeronDirectoryName(), CncFileDescriptor.CNC_FILE), "counters");
        AtomicBuffer layout = CncFileDescriptor.createMetaDataBuffer(mapping);
        AtomicBuffer values = CncFileDescriptor.createCountersValuesBuffer(mapping, layout);
        driverCommands = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(mapping, layout));
        receivedBytes = new AtomicCounter(values, SystemCounterDescriptor.BYTES_RECEIVED.id());
        replayedBytes = new AtomicCounter(
                values, archive.context().totalReadBytesCounter().id());
        if (driver instanceof PacedDriver paced) {
            paced.onEachCall(this::announceReplays);
        }
    }

    @Override
    protected int round() {
        if (archive.isClosed() || (driver != null && driver.isClosed())) {
            throw new AgentTerminationException("the archive or the media driver has stopped");
        }
        int work = (driver == null ? 0 : driver.invoke()) + (isArchiveThread.getAsBoolean() ? archive.invoke() : 0);
        long arrived = driverCommands.producerPosition() + receivedBytes.get();
        if (unannounced != arrived) {
            unannounced = arrived;
            wakeups.pollForAWhile();
        }
        if (driver instanceof PacedDriver paced) {
            paced.endRound(work);
        }
        return work;
    }

    private void announceReplays() {
        if (replayed != replayedBytes.get()) {
            replayed = replayedBytes.get();
            wakeups.wakeReaders();
        }
    }

    @Override
    public void wake() {
        wakeups.wakeCarrier();
    }

    @Override
    protected void end() {
        if (driver instanceof PacedDriver paced) {
            paced.onEachCall(() -> {});
        }
        IoUtil.unmap(mapping);
    }

    @Override
    public String roleName() {
        return "bourse-sequencer-transport";
    }
}
