package dev.bourse.cli.strategy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One run of the strategy in a file. Each run has a new process, so that it cannot depend on the run before. A strategy
 * that fails or hangs prints its own traceback.
 */
public final class StrategyProcess {
    private static final long WATCH_MILLIS = 100;
    private static final long END_MILLIS = 2_000;

    private final PythonPackage python;
    private final Path file;
    private final Duration limit;
    private final boolean quiet;

    /** The action to run with a strategy that has connected. */
    @FunctionalInterface
    public interface Work<T> {
        /** Talks to the strategy. */
        T with(StrategyLink link) throws IOException;
    }

    /**
     * @param limit how long the strategy may take to start, and for each answer
     * @param quiet whether rejected orders are only counted, and not printed
     */
    public StrategyProcess(PythonPackage python, Path file, Duration limit, boolean quiet) {
        this.quiet = quiet;
        this.python = python;
        this.file = file;
        this.limit = limit;
    }

    /**
     * Starts the strategy, works with it, and ends it. Any number of threads may do so at once.
     *
     * @param seed that of the strategy's own random numbers
     * @throws IOException if the strategy has failed or hung
     */
    public <T> T run(Map<String, String> parameters, long seed, Work<T> work) throws IOException {
        Path address = Files.createTempDirectory(python.folder(), "").resolve("s");
        List<String> arguments = new ArrayList<>(List.of("--socket=" + address, "--seed=" + seed));
        if (quiet) {
            arguments.add("--quiet");
        }
        parameters.forEach((name, value) -> arguments.add("--param=" + name + "=" + value));
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(address));
            Watch watch = new Watch(python.start(file, arguments), server);
            Thread.ofPlatform().daemon().name("strategy-watch").start(watch);
            return watch.during(work);
        } finally {
            Files.deleteIfExists(address);
            Files.deleteIfExists(address.getParent());
        }
    }

    /** Kills a strategy that does not answer. If the strategy has exited, wakes the thread that waits for it. */
    private final class Watch implements Runnable {
        private final Process process;
        private final ServerSocketChannel server;
        private volatile @Nullable StrategyLink link;
        private volatile boolean hung;

        Watch(Process process, ServerSocketChannel server) {
            this.process = process;
            this.server = server;
        }

        <T> T during(Work<T> work) throws IOException {
            try (StrategyLink connected = new StrategyLink(server.accept())) {
                link = connected;
                T result = work.with(connected);
                endsWithin(END_MILLIS);
                return result;
            } catch (StrategyLink.Broken | ClosedChannelException broken) {
                endsWithin(END_MILLIS);
                throw new IOException(
                        hung
                                ? file + " did not respond within " + limit.toSeconds()
                                        + " s (--timeout). The traceback above shows where it was stuck"
                                : file + " exited before the backtest finished. See its output above",
                        broken);
            } finally {
                process.destroyForcibly();
            }
        }

        @Override
        public void run() {
            long turn = 1;
            long waited = 0;
            while (!endsWithin(WATCH_MILLIS)) {
                StrategyLink connected = link;
                long present = connected == null ? 1 : connected.turn();
                waited = present == turn && present % 2 == 1 ? waited + WATCH_MILLIS : 0;
                turn = present;
                if (waited >= limit.toMillis() + END_MILLIS) {
                    process.destroyForcibly();
                } else if (waited >= limit.toMillis() && !hung) {
                    hung = true;
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    // The handle leaves the input open. Closing it would stop the strategy without a traceback.
                    process.toHandle().destroy();
                }
            }
            closeSockets();
        }

        /** A child of the strategy may keep the socket open. */
        private void closeSockets() {
            try (server;
                    StrategyLink _ = link) {
                // Both are closed at the end of this block.
            } catch (IOException _) {
                // The other thread closes them too.
            }
        }

        private boolean endsWithin(long millis) {
            try {
                return process.waitFor(millis, TimeUnit.MILLISECONDS);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return true;
            }
        }
    }
}
