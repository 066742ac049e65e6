package dev.bourse.platform.cluster.replay;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.ClusterRetry;
import dev.bourse.platform.cluster.member.IdempotentCalls;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Stores checkpoints in a Hazelcast map, with one entry for each partition. */
public final class HazelcastCheckpointStore implements CheckpointStore {
    /** Prefix of the maps of all groups. The configuration of these maps stores objects. */
    public static final String MAPS = "bourse.checkpoints.";

    private final Vertx vertx;
    private final IdempotentCalls calls;
    private final IMap<Integer, Checkpoints> map;

    HazelcastCheckpointStore(Vertx vertx, IdempotentCalls calls, HazelcastInstance hazelcast, String group) {
        this.vertx = vertx;
        this.calls = calls;
        this.map = hazelcast.getMap(MAPS + group);
    }

    @Override
    public Future<Checkpoints> open(int partition, long epoch) {
        SaveCheckpoint open = new SaveCheckpoint(epoch);
        return unlessFenced(partition, epoch, calls.call(() -> map.submitToKey(partition, open)));
    }

    @Override
    public Future<Checkpoints> store(int partition, long epoch, Checkpoint checkpoint, long safe) {
        SaveCheckpoint save = new SaveCheckpoint(epoch, checkpoint, safe);
        // This call is not repeated after a member dies, because a late repetition could replace a newer checkpoint.
        return unlessFenced(
                partition,
                epoch,
                ClusterRetry.call(vertx, vertx.getOrCreateContext(), () -> map.submitToKey(partition, save)));
    }

    @Override
    public Future<Checkpoints> find(int partition) {
        return Future.fromCompletionStage(map.getAsync(partition), vertx.getOrCreateContext())
                .map(found -> found == null ? Checkpoints.NONE : found);
    }

    private static Future<Checkpoints> unlessFenced(int partition, long epoch, Future<Checkpoints> answer) {
        return answer.compose(kept -> kept.epoch() > epoch
                ? Future.failedFuture(new ReplayLog.Fenced(partition, epoch, kept.epoch()))
                : Future.succeededFuture(kept));
    }
}
