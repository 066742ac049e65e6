package dev.bourse.platform.cluster.member;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Delays the first migration after a member dies. Hazelcast's oldest member first promotes backups and informs all
 * members, then requests new backups. If such a request arrives before that information, it fails, and Hazelcast makes
 * no backups for 3 s.
 */
public final class MigrationDelay implements MigrationInterceptor {
    private static final long DELAY_MILLIS = 200;

    /** Completes when all members should know about the last death. */
    private volatile CompletableFuture<Void> informed = CompletableFuture.completedFuture(null);

    private MigrationDelay() {}

    /** Installs the delay. It takes effect while this member is the oldest one. */
    public static void in(HazelcastInstance hazelcast) {
        if (hazelcast instanceof HazelcastInstanceProxy proxy
                && proxy.getOriginal().node.getPartitionService() instanceof InternalPartitionServiceImpl partitions) {
            partitions.getMigrationManager().setMigrationInterceptor(new MigrationDelay());
        }
    }

    @Override
    public void onPromotionComplete(
            MigrationParticipant participant, Collection<MigrationInfo> migrations, boolean success) {
        informed = new CompletableFuture<Void>().completeOnTimeout(null, DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Hazelcast calls this on its migration thread, which may block. */
    @Override
    public void onMigrationStart(MigrationParticipant participant, MigrationInfo migration) {
        if (participant == MigrationParticipant.MASTER) {
            informed.join();
        }
    }
}
