package dev.bourse.exchange.archive;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputReplay;
import dev.bourse.exchange.state.ExchangeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exchange of an archive to which a running node still adds. Readers receive its outputs when they are archived.
 * Each subscription replays the archive with a core of its own. Thread-safe, except for the state.
 */
public final class FollowedArchive implements FollowedOutputs.Source {
    private static final Logger LOG = LoggerFactory.getLogger(FollowedArchive.class);
    private static final int EXPECTED_ORDERS = 1 << 16;
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(9);

    private final Path archive;
    private final long begin;
    private final Set<Growing> subscriptions = ConcurrentHashMap.newKeySet();

    /**
     * Opens an archive.
     *
     * @param begin time in microseconds. Readers receive the outputs from then on, or earlier
     * @throws IOException if the archive is incomplete or damaged
     */
    public FollowedArchive(Path archive, long begin) throws IOException {
        this.archive = archive;
        this.begin = begin;
        journal(new ExchangeCore(EXPECTED_ORDERS)).close();
    }

    /** Returns the time of the log up to which all readers have the outputs, in microseconds, or 0 without readers. */
    public long time() {
        return subscriptions.stream()
                .mapToLong(subscription -> subscription.journal.logTime())
                .min()
                .orElse(0);
    }

    /** Returns the number of the last command that all readers have, or 0 without readers. */
    public long commandNumber() {
        return subscriptions.stream()
                .mapToLong(subscription -> subscription.command)
                .min()
                .orElse(0);
    }

    @Override
    public FollowedOutputs open(long from) {
        try {
            return new OutputReplay(new Growing(), from, Long.MAX_VALUE);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public ExchangeState exchangeState() {
        ExchangeCore state = new ExchangeCore(EXPECTED_ORDERS);
        try {
            journal(state).close();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return state.view().exchangeState();
    }

    private ArchivedJournal journal(ExchangeCore empty) throws IOException {
        return new ArchivedJournal(archive, begin, Long.MAX_VALUE, Long.MAX_VALUE, empty);
    }

    /** Looks for new files once in a second, after all known ones were read. */
    private final class Growing implements OutputReplay.Commands {
        private final ExchangeCore core = new ExchangeCore(EXPECTED_ORDERS);
        private final ArchivedJournal journal = journal(core);
        private volatile long command;
        private long lookedAt = System.nanoTime();

        Growing() throws IOException {
            subscriptions.add(this);
        }

        @Override
        public boolean apply(OutputConsumer output) {
            boolean applied = journal.apply(output);
            command = core.commandNumber();
            if (!applied && System.nanoTime() - lookedAt >= LOOK_NANOS) {
                lookedAt = System.nanoTime();
                try {
                    journal.reopen();
                } catch (IOException unreadable) {
                    lookedAt += RETRY_NANOS;
                    LOG.warn("cannot read {}, retrying in 10 s: {}", archive, unreadable.toString());
                }
            }
            return applied;
        }

        @Override
        public boolean isGrowing() {
            return true;
        }

        @Override
        public long outputNumber() {
            return core.outputNumber();
        }

        /** The time of the log also advances without commands. */
        @Override
        public long time() {
            return journal.logTime();
        }

        @Override
        public String name() {
            return journal.name();
        }

        @Override
        public void close() {
            subscriptions.remove(this);
            journal.close();
        }
    }
}
