package dev.bourse.bench.core;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.session.SequencedExchange;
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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.agrona.concurrent.UnsafeBuffer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the parts of a restart: replay of a journal, snapshot, restore, and hash of the state. */
@Command(name = "restart", description = "Measure journal replay and snapshots.")
final class CoreRestartBench implements Callable<Integer> {
    /**
     * Commands are generated and replayed in batches of this size, because the whole journal would not fit into memory.
     */
    private static final int PART = 10_000;

    @Option(names = "--commands", paramLabel = "N", description = "Commands in the journal.")
    private int commands = 10_000_000;

    @Option(names = "--open", paramLabel = "N", description = "Open orders in the snapshot.")
    private int resting = 1_000_000;

    @Override
    public Integer call() throws IOException {
        Path file = Files.createTempFile("bourse-restart", ".snapshot");
        try {
            snapshot(replay(), file, resting);
        } finally {
            Files.deleteIfExists(file);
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

    /** Trades a session, measures a replay of its commands, and returns the session's core. */
    private ExchangeCore replay() {
        // The open orders of a session vary between nine tenths of its target and the target.
        int target = Math.ceilDiv(resting, 9) * 10 + 1_000;
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(1, 100, 100_000, target, false));
        ExchangeCore original = new ExchangeCore(resting * 2);
        Replayer replayer = new Replayer();
        double seconds = 0;
        int left = commands;
        while (left > 0) {
            List<UnsafeBuffer> part = new ArrayList<>();
            while (left > 0 && part.size() < PART) {
                byte[] command = new byte[session.next()];
                session.buffer().getBytes(0, command);
                part.add(new UnsafeBuffer(command));
                original.apply(part.getLast(), 0, command.length, timeAfter(original.commandNumber()), session);
                left -= session.isSettingUp() ? 0 : 1;
            }
            long start = System.nanoTime();
            SequencedExchange exchange = replayer.exchange();
            for (UnsafeBuffer command : part) {
                exchange.apply(command, 0, command.capacity(), timeAfter(exchange.commandNumber()));
            }
            replayer.flush();
            seconds += seconds(start);
        }
        System.out.printf(
                "%,d commands replayed in %.2f s, %.2f million commands/s, same state: %b%n",
                original.commandNumber(),
                seconds,
                original.commandNumber() / seconds / 1e6,
                replayer.exchange().coreHash() == original.stateHash());
        return original;
    }

    private static long timeAfter(long command) {
        return (command + 1) * CommandStream.STEP_MICROS;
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
