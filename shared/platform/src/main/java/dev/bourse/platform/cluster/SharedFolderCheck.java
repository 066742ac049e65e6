package dev.bourse.platform.cluster;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.MemberAttributeConfig;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Rejects a member with a separate {@code log.folder} unless {@code log.folders} is set. After a full restart, such a
 * cluster would continue from the first folder alone, and lose the partitions in the others.
 */
final class SharedFolderCheck {
    private static final String ID = "bourse.folder-id";
    private static final String PATH = "bourse.folder";
    private static final String COUNT = "bourse.folders";

    private SharedFolderCheck() {}

    /** Describes this member's folder in its attributes. Blocks. */
    static void announce(MemberAttributeConfig attributes, LogOptions logs) {
        logs.folder()
                .ifPresent(folder -> attributes
                        .setAttribute(ID, identify(folder))
                        .setAttribute(PATH, folder.toAbsolutePath().toString())
                        .setAttribute(COUNT, String.valueOf(logs.folders())));
    }

    /**
     * Compares this member's folder with that of the oldest member, and throws a {@link StartFailure} on a conflict.
     */
    static void require(Cluster cluster) {
        Member own = cluster.getLocalMember();
        String id = own.getAttribute(ID);
        Member oldest = cluster.getMembers().stream()
                .filter(member -> member.getAttribute(ID) != null)
                .findFirst()
                .orElse(own);
        boolean mustShare = "0".equals(own.getAttribute(COUNT)) || "0".equals(oldest.getAttribute(COUNT));
        if (id != null && mustShare && !id.equals(oldest.getAttribute(ID))) {
            throw new StartFailure("log.folder: " + describe(own) + " is not the same directory as " + describe(oldest)
                    + ". Give all members one shared directory, or set log.folders on all of them to the"
                    + " number of members that have a directory");
        }
    }

    private static String describe(Member member) {
        return member.getAttribute(PATH) + " of " + member.getAttribute(ClusterNames.NAME) + " on "
                + member.getAddress().getHost();
    }

    /** Paths prove nothing across hosts. A file's inode and time are equal on all mounts, and differ in a copy. */
    private static String identify(Path folder) {
        try {
            Path file = PrivateFiles.folder(folder).resolve("identity");
            PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            return Files.getAttribute(file, "unix:ino") + "@" + Files.getLastModifiedTime(file);
        } catch (IOException unwritable) {
            throw new StartFailure(
                    "log.folder: must be a writable directory, but is '" + folder + "': " + unwritable, unwritable);
        }
    }
}
