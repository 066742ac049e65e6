package dev.bourse.platform.cluster.store;

import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.bus.SerialQueue;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.replica.Disk;
import dev.bourse.platform.replica.Placement;
import dev.bourse.platform.replica.ReplicaName;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A partition owner's handle on a file that is replicated on several disks. The content is also in memory, so if a disk
 * fails, the owner writes a new version to other disks and then switches the {@link Placement} to it. Used on the
 * store's context.
 */
final class ReplicatedFile<C extends ReplicaContent> {
    /** Covers a failover. The limit lets a caller notice that it should release its partition. */
    static final Retry RETRY = new Retry(Duration.ofMillis(20), Duration.ofMillis(500), 12);

    private final Vertx vertx;
    private final Peers peers;
    private final MetadataClient metadata;
    private final String name;
    private final long epoch;
    private final int replicas;
    private final C content;
    private final long id = Jitter.random().nextLong(1, Long.MAX_VALUE);
    private final SerialQueue queue;
    private final SerialQueue transfers;
    private boolean loaded;

    /** Null while the disks may lack some of the content. */
    private @Nullable ReplicaWriter writer;

    ReplicatedFile(
            Context context,
            Peers peers,
            MetadataClient metadata,
            String name,
            long epoch,
            int replicas,
            SerialQueue transfers,
            C content) {
        this.transfers = transfers;
        this.vertx = context.owner();
        this.queue = new SerialQueue(context);
        this.peers = peers;
        this.metadata = metadata;
        this.name = name;
        this.epoch = epoch;
        this.replicas = replicas;
        this.content = content;
    }

    /** Reads the longest intact replica. Any replica has all acknowledged writes, unless its last one is damaged. */
    static <C extends ReplicaContent> Future<C> read(Peers peers, Placement placement, boolean seal, C content) {
        if (placement.disks().isEmpty()) {
            content.reset(placement.loss());
            return Future.succeededFuture(content);
        }
        return peers.askAny(
                        placement.disks(), new DiskRequest.Read(placement.replica(), seal), DiskRequest.Records.class)
                .map(found -> {
                    List<byte[]> records = Collections.max(
                                    found.values(), Comparator.comparingLong(DiskRequest.Records::index))
                            .records();
                    content.restore(records.getFirst(), records.subList(1, records.size()));
                    return content;
                });
    }

    long epoch() {
        return epoch;
    }

    boolean isFenced() {
        return placement().writer() != id && (loaded || placement().epoch() >= epoch);
    }

    /** Whether it was opened, and no operation is running. */
    boolean isIdle() {
        return loaded && queue.isIdle();
    }

    /** See {@link ReplicatedFiles#write}. */
    <T> Future<T> write(Function<C, Optional<byte[]>> change, Function<C, Future<T>> then) {
        return queue.add(() -> (loaded ? Future.<Void>succeededFuture() : retry(this::load))
                .compose(opened -> persist(change.apply(content)))
                .compose(durable -> then.apply(content)));
    }

    /** The claim keeps the previous writer from moving to other disks, and the seal stops it on its current ones. */
    private Future<Void> load() {
        requireUnfenced();
        if (placement().isMissingFrom(Disk.ids(peers.disks()))) {
            return Future.failedFuture(
                    new StoreUnavailableException(ClusterStore.describeMissing(List.of(placement()))));
        }
        Placement claim = placement().claim(epoch, id);
        return commit(claim)
                .compose(claimed -> claimed && placement().writer() == id
                        ? transfers
                                .add(() -> read(peers, claim, true, content))
                                .andThen(done -> loaded = done.succeeded())
                                .mapEmpty()
                        : load());
    }

    private Future<Void> persist(Optional<byte[]> record) {
        ReplicaWriter current = writer;
        if (current == null
                || isFenced()
                || !metadata.view().diskSet().isWellPlaced(placement().disks(), replicas)) {
            return retry(this::move);
        }
        return record.isEmpty()
                ? Future.succeededFuture()
                : current.append(placement().disks(), record.get()).recover(failed -> retry(this::move));
    }

    private Future<Void> move() {
        writer = null;
        return metadata.sync().compose(synced -> {
            requireUnfenced();
            ReplicaName previous = placement().replica();
            ReplicaName next = new ReplicaName(
                    name, previous.version() + 1, Jitter.random().nextLong());
            List<Disk> disks = metadata.view().diskSet().place(name, peers.ownDisk(), replicas);
            ReplicaWriter created = new ReplicaWriter(peers, next, content::snapshot);
            return transfers
                    .add(() -> created.writeSnapshot(disks))
                    .onFailure(failed -> peers.askAny(disks, new DiskRequest.Discard(next), DiskRequest.Done.class))
                    // An earlier attempt that timed out can still have committed, which makes this version garbage.
                    .compose(written -> placement().replica().equals(previous)
                            ? commit(new Placement(epoch, id, next, disks, 0))
                            : Future.succeededFuture(false))
                    .compose(committed -> {
                        writer = committed ? created : null;
                        return committed ? Future.succeededFuture() : move();
                    });
        });
    }

    private Future<Void> retry(Supplier<Future<Void>> step) {
        return RETRY.call(vertx, StoreUnavailableException.class::isInstance, step);
    }

    private Future<Boolean> commit(Placement next) {
        requireUnfenced();
        return metadata.commit(List.of(metadata.metadata().change(Placement.MAP, name, next.encode())));
    }

    private void requireUnfenced() {
        if (isFenced()) {
            throw new ReplayLog.Fenced(
                    placement().replica().partition(), epoch, placement().epoch());
        }
    }

    private Placement placement() {
        return metadata.placement(name);
    }
}
