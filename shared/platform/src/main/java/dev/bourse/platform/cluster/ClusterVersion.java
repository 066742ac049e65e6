package dev.bourse.platform.cluster;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.VersionFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@link DataVersion#ofCluster} at the highest version that all members agree to. So batches, logs and
 * checkpoints stay readable for the earlier release until its last process has left. Thread-safe.
 */
final class ClusterVersion implements MembershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);

    private final Cluster cluster;
    private final Optional<Path> folder;
    private int version;

    private ClusterVersion(Cluster cluster, Optional<Path> folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    /**
     * Follows the members of a cluster that this process has just joined. Blocks.
     *
     * @param folder where logs and checkpoints are stored
     * @throws StartFailure if the other members already write a version that this build does not read
     */
    static void follow(Cluster cluster, Optional<Path> folder) {
        requireReadable(versions(cluster.getMembers().stream()
                .filter(member -> !member.localMember())
                .toList()));
        ClusterVersion follower = new ClusterVersion(cluster, folder);
        cluster.addMembershipListener(follower);
        follower.update();
    }

    /** @param others the versions that the other members agree to */
    private static void requireReadable(List<Integer> others) {
        try {
            others.stream().min(Integer::compare).ifPresent(common -> DataVersion.require("the cluster", common));
        } catch (VersionException refused) {
            throw new StartFailure(String.valueOf(refused.getMessage()), refused);
        }
        if (others.stream().anyMatch(version -> version < DataVersion.OLDEST_OF_PIPELINE)) {
            throw new StartFailure("a member of the cluster has version " + DataVersion.OLDEST
                    + ", but the signal pipeline of this build needs at least " + DataVersion.OLDEST_OF_PIPELINE
                    + ". Stop all members of earlier releases first. See docs/operate/upgrade.md");
        }
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        // The version never decreases.
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        update();
    }

    private synchronized void update() {
        int common =
                versions(cluster.getMembers()).stream().min(Integer::compare).orElse(version);
        if (common > version) {
            folder.ifPresent(path -> mark(path, common));
            DataVersion.setOfCluster(common);
            if (version > 0) {
                LOG.info("all members support version {}, which is written from now on", common);
            }
            version = common;
        }
    }

    private static void mark(Path folder, int version) {
        try {
            VersionFile.raise(PrivateFiles.folder(folder), version);
        } catch (IOException | UncheckedIOException unwritable) {
            // A warning is enough: the logs report a full or missing disk, and each log record has its own version.
            LOG.warn("cannot record version {} in {}: {}", version, folder, unwritable.toString());
        }
    }

    private static List<Integer> versions(Collection<Member> members) {
        return members.stream()
                .map(member -> member.getAttribute(ClusterNames.DATA_VERSION))
                .map(version -> version == null ? DataVersion.OLDEST : Integer.parseInt(version))
                .toList();
    }
}
