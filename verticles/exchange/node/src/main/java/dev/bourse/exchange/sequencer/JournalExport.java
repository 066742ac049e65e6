package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.journal.JournalWriter;
import dev.bourse.exchange.output.ClusterLogReader;
import dev.bourse.exchange.repair.NodeRepair;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FolderLock;
import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * Writes the journal of a stopped node to a journal file, with the numbers and times of its commands. No other process
 * may use the node's directory in the meantime.
 */
final class JournalExport implements SequencedExchange.Listener, AutoCloseable {
    private static final int STREAM = 2_010;
    private static final int FRAGMENTS = 100;
    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private final JournalWriter writer;
    private final ExchangeCore written = new ExchangeCore(100_000);
    private final SequencedExchange exchange = new SequencedExchange(100_000, this);

    private JournalExport(JournalWriter writer) {
        this.writer = writer;
    }

    /**
     * Exports a journal.
     *
     * @return how many commands were written
     * @throws StartFailure if the node has no journal, or it is in use, damaged or incomplete at its beginning
     * @throws IOException if the file cannot be written
     */
    static long export(Path directory, Path file) throws IOException {
        if (!Files.isDirectory(directory.resolve("archive"))) {
            throw new StartFailure(directory + " is not the directory of a node: it has no archive");
        }
        NodeOptions options = NodeOptions.local(directory, 0, 1, NodePorts.DEFAULT_BASE);
        NodeErrors errors = new NodeErrors(options, why -> {});
        Keyring keys = Keyring.drawn();
        FolderLock lock = NodeLock.acquire(directory);
        try {
            NodeRepair.check(directory);
        } catch (IOException | RuntimeException damaged) {
            lock.close();
            throw damaged;
        }
        NodeThreads pauses = new NodeThreads(options, /* hasConsensus= */ false);
        NodeContexts contexts = new NodeContexts(options, keys, errors, pauses);
        try (lock;
                pauses;
                JournalExport export = new JournalExport(new JournalWriter(file));
                MediaDriver driver = MediaDriver.launch(contexts.driver(SignedTransport.ofClient(keys)));
                Archive archive = Archive.launch(
                        contexts.archive(driver).controlChannel(null).controlChannelEnabled(false));
                AgentRunner transport = pauses.transport(driver, archive, errors)) {
            AgentRunner.startOnThread(transport);
            export.read(options, keys, pauses.polling(), errors);
            return export.exchange.commandNumber();
        } catch (RuntimeException failed) {
            throw errors.explain(failed);
        }
    }

    @Override
    public void onCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
        try {
            writer.append(written, buffer, offset, length, timestampMicros, (output, at, size) -> {});
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    @Override
    public void onAnswers(DirectBuffer buffer, int length, boolean refused) {
        // An export has no clients.
    }

    @Override
    public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {
        // A replay of the file creates the outputs again.
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }

    private void read(NodeOptions options, Keyring keys, IdleStrategy idle, NodeErrors errors) {
        long recording;
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            recording = log.findLastTermRecordingId();
        }
        if (recording == Aeron.NULL_VALUE) {
            throw new StartFailure(options.directory() + " has no journal yet");
        }
        ClusterLogReader log = new ClusterLogReader(exchange);
        FragmentAssembler handler =
                new FragmentAssembler((buffer, offset, length, header) -> log.onMessage(buffer, offset, length));
        try (Aeron aeron = Aeron.connect(
                        AeronContexts.client(options.driverDirectory().toString(), errors));
                AeronArchive archive =
                        AeronArchive.connect(NodeContexts.archiveClient(keys).aeron(aeron))) {
            if (archive.getStartPosition(recording) > 0) {
                throw new StartFailure("the beginning of the journal in " + options.directory()
                        + " was deleted after a snapshot. Export a node that keeps more snapshots"
                        + " (exchange.retained-snapshots)");
            }
            long stop = archive.getStopPosition(recording);
            try (Subscription subscription = archive.replay(recording, 0, stop, "aeron:ipc", STREAM)) {
                poll(subscription, handler, stop, idle);
                log.requireApplied();
            }
        }
    }

    private static void poll(Subscription subscription, FragmentAssembler handler, long stop, IdleStrategy idle) {
        long position = 0;
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (position < stop) {
            int fragments = subscription.poll(handler, FRAGMENTS);
            idle.idle(fragments);
            if (fragments > 0) {
                Image image = subscription.imageAtIndex(0);
                position = image.position();
                deadline = System.nanoTime() + TIMEOUT_NANOS;
            } else if (System.nanoTime() - deadline > 0 || (position > 0 && subscription.hasNoImages())) {
                throw new StartFailure("the journal could only be read up to position " + position + " of " + stop);
            }
        }
    }
}
