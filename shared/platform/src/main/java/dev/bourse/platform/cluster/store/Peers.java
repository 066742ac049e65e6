package dev.bourse.platform.cluster.store;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.spi.partitiongroup.PartitionGroupMetaData;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.replica.Disk;
import dev.bourse.platform.replica.StoreUnavailableException;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the members that have disks. A request is delivered at most once, and fails as soon as its member
 * leaves the cluster. Used on the store's context, except where noted.
 */
final class Peers {
    static final long TIMEOUT_MILLIS = 5_000;

    /** For requests that read a whole disk. */
    static final long SCAN_MILLIS = 120_000;

    private static final String DISK = "store.disk.";
    private static final int HUNG_SECONDS = 10;
    private static final String HUNG = "the disk has not responded for " + HUNG_SECONDS + " s";
    private static final int BYTES_PER_MILLI = 1_000;

    private final Vertx vertx;
    private final Cluster cluster;
    private final String self;
    private final Optional<LocalDisk> local;
    private final WorkerExecutor workers;
    private final Map<Promise<?>, Peer> pending = new LinkedHashMap<>();

    /** The oldest member first. */
    private volatile List<Peer> members = List.of();

    /** The writes and votes that the local disk is working on, with the number of checks that each has outlasted. */
    private final Map<Future<?>, Integer> running = new LinkedHashMap<>();

    record Peer(String node, Disk disk) {}

    private record Envelope(DiskRequest request) {}

    Peers(Vertx vertx, Cluster cluster, String self, Optional<LocalDisk> local) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.self = self;
        this.local = local;
        this.workers = vertx.createSharedWorkerExecutor("log", Logs.DISK_THREADS);
    }

    Future<Void> start() {
        local.ifPresent(this::watch);
        refresh();
        return local.isEmpty() ? Future.succeededFuture() : serve(DISK, Envelope.class, sent -> handle(sent.request()));
    }

    /** Reads the member list again. */
    void refresh() {
        members = cluster.getMembers().stream()
                .filter(member -> member.getAttribute(ClusterNames.DISK) != null)
                .map(member -> new Peer(member.getAttribute(ClusterNames.NODE), diskOf(member)))
                .toList();
        new LinkedHashMap<>(pending).forEach((response, peer) -> {
            if (!members.contains(peer)) {
                response.tryFail("it has left the cluster");
            }
        });
    }

    /** Hazelcast's discovery plugins report the zone and the Kubernetes node. */
    static Disk diskOf(Member member) {
        String host = attribute(member, PartitionGroupMetaData.PARTITION_GROUP_NODE)
                .orElse(member.getAddress().getHost());
        String domain = attribute(member, ClusterNames.FAILURE_DOMAIN)
                .or(() -> attribute(member, PartitionGroupMetaData.PARTITION_GROUP_ZONE))
                .orElse(host);
        return new Disk(member.getAttribute(ClusterNames.DISK), member.getAttribute(ClusterNames.NAME), domain, host);
    }

    private static Optional<String> attribute(Member member, String name) {
        return Optional.ofNullable(member.getAttribute(name)).filter(value -> !value.equals("unknown"));
    }

    /** The visible disks, the oldest member's first. Thread-safe. */
    List<Disk> disks() {
        Map<String, Disk> byId = new LinkedHashMap<>();
        members.forEach(peer -> byId.putIfAbsent(peer.disk().id(), peer.disk()));
        return List.copyOf(byId.values());
    }

    /** The id of this member's disk, or an empty string. */
    String ownDisk() {
        return local.map(LocalDisk::id).orElse("");
    }

    boolean sharesOwnDisk() {
        return members.stream()
                .anyMatch(peer -> !peer.node().equals(self) && peer.disk().id().equals(ownDisk()));
    }

    boolean isCoordinator() {
        return !members.isEmpty() && members.getFirst().node().equals(self);
    }

    <R> Future<R> askCoordinator(String address, Object request, Class<R> response, long timeoutMillis) {
        return members.isEmpty()
                ? Future.failedFuture(new StoreUnavailableException("waiting for a member that has a log.folder"))
                : send(members.getFirst(), address, request, response, timeoutMillis);
    }

    <R> Future<R> ask(Disk disk, DiskRequest request, Class<R> response) {
        long timeoutMillis = switch (request) {
            case DiskRequest.Write write -> TIMEOUT_MILLIS + write.record().length / BYTES_PER_MILLI;
            case DiskRequest.Prepare _, DiskRequest.Discard _ -> TIMEOUT_MILLIS;
            case DiskRequest.Read _ -> 3 * TIMEOUT_MILLIS;
            case DiskRequest.Verify _, DiskRequest.Convert _ -> SCAN_MILLIS;
        };
        if (disk.id().equals(ownDisk())) {
            return handle(request)
                    .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                    .map(response::cast)
                    .recover(failure -> unavailable(disk, failure.getMessage()));
        }
        return members.stream()
                .filter(peer -> peer.disk().id().equals(disk.id()))
                .findFirst()
                .map(peer -> send(peer, DISK, new Envelope(request), response, timeoutMillis))
                .orElseGet(() -> unavailable(disk, "its directory is not in the cluster"));
    }

    /** Fails as soon as one disk fails. */
    <R> Future<Map<Disk, R>> askAll(List<Disk> disks, DiskRequest request, Class<R> response) {
        List<Future<R>> responses =
                disks.stream().map(disk -> ask(disk, request, response)).toList();
        return successful(disks, Future.all(responses));
    }

    /** Waits for all disks, and fails only if none succeeds. */
    <R> Future<Map<Disk, R>> askAny(List<Disk> disks, DiskRequest request, Class<R> response) {
        List<Future<R>> responses =
                disks.stream().map(disk -> ask(disk, request, response)).toList();
        return Future.join(responses).transform(done -> successful(disks, Future.any(responses)));
    }

    <T> Future<Void> serve(String address, Class<T> request, Function<T, Future<?>> handler) {
        return vertx.eventBus()
                .<byte[]>consumer(
                        address + self,
                        message -> handler.apply(ByteSnapshot.load(address, request, message.body()))
                                .onComplete(
                                        response -> message.reply(ByteSnapshot.save(address, response)),
                                        failure -> message.fail(0, String.valueOf(failure.getMessage()))))
                .completion();
    }

    /** Whether the local disk is stuck in a request. */
    boolean isDiskHung() {
        return running.values().stream().anyMatch(checks -> checks >= HUNG_SECONDS);
    }

    /** Counts checks instead of time, so that a pause of this process is not blamed on the disk. */
    private void watch(LocalDisk disk) {
        running.replaceAll((request, checks) -> checks + 1);
        if (isDiskHung()) {
            disk.fail(HUNG);
        }
        vertx.setTimer(1_000, due -> watch(disk));
    }

    private Future<Object> handle(DiskRequest request) {
        if (isDiskHung()) {
            return Future.failedFuture(HUNG);
        }
        Future<Object> response =
                workers.executeBlocking(() -> local.orElseThrow().handle(request), false);
        if (request instanceof DiskRequest.Write || request instanceof DiskRequest.Prepare) {
            running.put(response, 0);
        }
        return response.andThen(done -> running.remove(response));
    }

    private <R> Future<R> send(Peer peer, String address, Object request, Class<R> type, long timeoutMillis) {
        Promise<R> response = Promise.promise();
        pending.put(response, peer);
        vertx.eventBus()
                .<byte[]>request(
                        address + peer.node(),
                        ByteSnapshot.save(address, request),
                        new DeliveryOptions().setSendTimeout(timeoutMillis))
                .map(reply -> ByteSnapshot.load(address, type, reply.body()))
                .onComplete(response::tryComplete, response::tryFail);
        return response.future().andThen(done -> pending.remove(response)).recover(failure -> {
            if (!(failure instanceof ReplyException reply)) {
                return unavailable(peer.disk(), failure.getMessage());
            }
            if (reply.failureType() != ReplyFailure.RECIPIENT_FAILURE) {
                return unavailable(peer.disk(), "no response");
            }
            return address.equals(DISK)
                    ? unavailable(peer.disk(), reply.getMessage())
                    : Future.failedFuture(new StoreUnavailableException(String.valueOf(reply.getMessage())));
        });
    }

    private static <R> Future<Map<Disk, R>> successful(List<Disk> disks, CompositeFuture responses) {
        return responses.map(done -> {
            Map<Disk, R> byDisk = new LinkedHashMap<>();
            for (int i = 0; i < disks.size(); i++) {
                if (done.succeeded(i)) {
                    byDisk.put(disks.get(i), done.resultAt(i));
                }
            }
            return byDisk;
        });
    }

    private static <R> Future<R> unavailable(Disk disk, @Nullable String reason) {
        return Future.failedFuture(new StoreUnavailableException("waiting for " + disk.member() + ": " + reason));
    }
}
