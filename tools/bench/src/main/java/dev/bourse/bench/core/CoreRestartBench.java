package dev.bourse.bench.core;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.journal.JournalException;
import dev.bourse.exchange.journal.JournalReplay;
import dev.bourse.exchange.journal.JournalWriter;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the parts of a restart: replay of a journal, snapshot, restore, and hash of the state. */
@Command(name = "restart", description = "Replay of a journal, and snapshots.")
final class CoreRestartBench implements Callable<Integer> {
    @Option(names = "--commands", paramLabel = "N", description = "Commands in the journal.")
    private int commands = 10_000_000;

    @Option(names = "--open", paramLabel = "N", description = "Open orders in the snapshot.")
    private int resting = 1_000_000;

    @Override
    public Integer call() throws IOException, JournalException {
        Path folder = Files.createTempDirectory("bourse-restart");
        Path journal = folder.resolve("journal");
        Path snapshot = folder.resolve("snapshot");
        try {
            ExchangeCore original = write(journal, commands, resting);
            System.out.printf("journal of %,d commands, %,d bytes%n", original.commandNumber(), Files.size(journal));
            ExchangeCore replayed = new ExchangeCore(resting * 2);
            long start = System.nanoTime();
            JournalReplay.replay(journal, Long.MAX_VALUE, replayed, (buffer, offset, length) -> {});
            double seconds = seconds(start);
            System.out.printf(
                    "replayed in %.2f s, %.2f million commands/s, same state: %b%n",
                    seconds, original.commandNumber() / seconds / 1e6, replayed.stateHash() == original.stateHash());
            snapshot(original, snapshot, resting);
        } finally {
            Files.deleteIfExists(journal);
            Files.deleteIfExists(snapshot);
            Files.deleteIfExists(folder);
        }
        return 0;
    }

    private static void snapshot(ExchangeCore original, Path file, int resting) throws IOException {
        for (int run = 0; run < 3; run++) {
            long start = System.nanoTime();
            long hash = original.stateHash();
            double hashed = seconds(start);
            start = System.nanoTime();
            try (OutputStream out = Files.newOutputStream(file)) {
                SnapshotWriter writer = new SnapshotWriter((block, length) -> write(out, block, length));
                original.transfer(writer);
                writer.finish();
            }
            double saved = seconds(start);
            start = System.nanoTime();
            ExchangeCore restored = new ExchangeCore(resting);
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
                SnapshotReader reader = new SnapshotReader((into, length) -> read(in, into, length));
                restored.transfer(reader);
                reader.finish();
            }
            double loaded = seconds(start);
            System.out.printf(
                    "%,d open orders: state hash %.3f s, snapshot of %,d bytes saved in %.3f s, restored in %.3f s,"
                            + " same state: %b%n",
                    original.view().openOrders(),
                    hashed,
                    Files.size(file),
                    saved,
                    loaded,
                    restored.stateHash() == hash);
        }
    }

    private static ExchangeCore write(Path journal, int commands, int resting) throws IOException {
        // The open orders of a session vary between nine tenths of its target and the target.
        int target = Math.ceilDiv(resting, 9) * 10 + 1_000;
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(1, 100, 100_000, target, false));
        ExchangeCore core = new ExchangeCore(resting * 2);
        try (JournalWriter writer = new JournalWriter(journal)) {
            int left = commands;
            while (left > 0) {
                int length = session.next();
                long timestamp = (core.commandNumber() + 1) * 10;
                writer.append(core, session.buffer(), 0, length, timestamp, session);
                left -= session.isSettingUp() ? 0 : 1;
            }
        }
        return core;
    }

    private static void write(OutputStream out, byte[] block, int length) {
        try {
            out.write(block, 0, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int read(InputStream in, byte[] into, int length) {
        try {
            return in.readNBytes(into, 0, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double seconds(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
