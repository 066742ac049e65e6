package dev.bourse.platform.cluster.store;

import dev.bourse.platform.bus.SerialQueue;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.replica.MapChange;
import dev.bourse.platform.replica.Metadata;
import dev.bourse.platform.replica.MetadataUpdate;
import dev.bourse.platform.replica.Placement;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.replica.StoreView;
import dev.bourse.platform.replica.Vote;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this member's complete copy of the committed metadata, and sends its transactions to the coordinator, one batch
 * at a time. Used on the store's context, but the getters are thread-safe.
 */
final class MetadataClient {
    private final Peers peers;
    private final Quorum quorum;
    private final BooleanSupplier usable;
    private final Consumer<String> fatal;
    private final Metadata metadata = new Metadata();
    private final Map<String, Placement> placements = new ConcurrentHashMap<>();
    private final SerialQueue queue;
    private final List<Coordinator.Transaction> transactions = new ArrayList<>();
    private @Nullable Future<List<Integer>> nextBatch;
    private volatile StoreView view = StoreView.NONE;
    private Optional<Vote> onDisk = Optional.empty();
    private long cluster;
    private long sequence;

    /**
     * @param usable whether this member's disk should be in the disk set
     * @param fatal told why this process cannot continue
     */
    MetadataClient(Context context, Peers peers, Quorum quorum, BooleanSupplier usable, Consumer<String> fatal) {
        this.queue = new SerialQueue(context);
        this.peers = peers;
        this.quorum = quorum;
        this.usable = usable;
        this.fatal = fatal;
        metadata.follow(
                Placement.MAP, change -> placements.put(change.key(), Placement.decode(change.key(), change.value())));
    }

    /** @param stored what this member's disk has */
    Future<Void> start(Vertx vertx, Optional<Vote> stored) {
        onDisk = stored;
        cluster = stored.map(vote -> vote.view().cluster()).orElse(0L);
        return vertx.eventBus()
                .<byte[]>consumer(Coordinator.UPDATES, message -> applyIfNext(MetadataUpdate.decode(message.body())))
                .completion();
    }

    Metadata metadata() {
        return metadata;
    }

    StoreView view() {
        return view;
    }

    Collection<Placement> placements() {
        return placements.values();
    }

    Placement placement(String file) {
        Placement known = placements.get(file);
        return known == null ? Placement.decode(file, MapChange.ABSENT) : known;
    }

    /**
     * Returns whether the expected values matched. Either way, the copy is then at least as recent as that decision.
     */
    Future<Boolean> commit(List<MapChange> changes) {
        int index = transactions.size();
        transactions.add(new Coordinator.Transaction(changes));
        return sync().map(rejected -> !rejected.contains(index));
    }

    /** Fetches the updates that this member has missed, and returns the batch's rejected transactions. */
    Future<List<Integer>> sync() {
        if (nextBatch == null) {
            nextBatch = queue.add(this::send);
        }
        return nextBatch;
    }

    private Future<List<Integer>> send() {
        Coordinator.Commit request = new Coordinator.Commit(
                cluster,
                view.timeline().id(),
                sequence,
                peers.ownDisk(),
                usable.getAsBoolean(),
                List.copyOf(transactions));
        transactions.clear();
        nextBatch = null;
        return peers.askCoordinator(Coordinator.COMMIT, request, Coordinator.Committed.class, Peers.TIMEOUT_MILLIS)
                .map(response -> {
                    response.updates().forEach(update -> {
                        if (update.snapshot()) {
                            restore(update);
                        } else {
                            applyIfNext(update);
                        }
                    });
                    if (view.forced()) {
                        quorum.waive();
                    }
                    return response.rejected();
                });
    }

    private void applyIfNext(MetadataUpdate update) {
        if (update.sequence() == sequence + 1
                && update.view().cluster() == view.cluster()
                && update.view().timeline().equals(view.timeline())) {
            apply(update);
        }
    }

    private void restore(MetadataUpdate snapshot) {
        StoreView.Timeline timeline = snapshot.view().timeline();
        if (cluster != 0 && snapshot.view().cluster() != cluster) {
            throw stop("this member's data belongs to another cluster. Check cluster.members and log.folder");
        }
        if (timeline.id() < view.timeline().id()) {
            throw new StoreUnavailableException("waiting for the oldest member to learn of an accepted loss");
        }
        if (onDisk.filter(vote -> vote.hasDivergedFrom(timeline)).isPresent()) {
            throw stop("log.folder has data that an operator has given up with accept-loss."
                    + " Move it aside, and start this member with an empty directory");
        }
        if (sequence > 0 && !timeline.includes(view.timeline().id(), sequence)) {
            throw stop("this process has seen data that an operator has given up, and must be restarted");
        }
        if (snapshot.sequence() > sequence) {
            cluster = snapshot.view().cluster();
            apply(snapshot);
        }
    }

    private void apply(MetadataUpdate update) {
        view = update.view();
        sequence = update.sequence();
        update.applyTo(metadata);
    }

    private StoreUnavailableException stop(String reason) {
        fatal.accept(reason);
        return new StoreUnavailableException(reason);
    }
}
