package dev.bourse.exchange.archive;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.state.ExchangeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/**
 * The exchange of an archive to which a running node still adds. Readers receive its outputs when they are archived.
 * Each subscription replays the archive on its own. Thread-safe, except for the state.
 */
public final class FollowedArchive implements FollowedOutputs.Source {
    private final Path archive;
    private final long begin;
    private final Set<ArchiveSubscription> subscriptions = ConcurrentHashMap.newKeySet();

    /**
     * Opens an archive.
     *
     * @param begin time in microseconds. Readers receive the outputs from then on, or earlier
     * @throws IOException if the archive is incomplete or damaged
     */
    public FollowedArchive(Path archive, long begin) throws IOException {
        this.archive = archive;
        this.begin = begin;
        ArchiveReplay.firstState(archive, begin);
    }

    /** Returns the time of the log up to which all readers have the outputs, in microseconds, or 0 without readers. */
    public long time() {
        return min(ArchiveSubscription::time);
    }

    /** Returns the number of the last command that all readers have, or 0 without readers. */
    public long commandNumber() {
        return min(ArchiveSubscription::command);
    }

    private long min(ToLongFunction<ArchiveSubscription> progress) {
        subscriptions.removeIf(ArchiveSubscription::isClosed);
        return subscriptions.stream().mapToLong(progress).min().orElse(0);
    }

    @Override
    public FollowedOutputs open(long from) {
        ArchiveSubscription subscription = new ArchiveSubscription(archive, begin, from, Long.MAX_VALUE);
        subscriptions.removeIf(ArchiveSubscription::isClosed);
        subscriptions.add(subscription);
        return subscription;
    }

    @Override
    public ExchangeState exchangeState() {
        try {
            return ArchiveReplay.firstState(archive, begin);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
