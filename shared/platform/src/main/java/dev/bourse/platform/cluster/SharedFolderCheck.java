package dev.bourse.platform.cluster;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.MemberAttributeConfig;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.cluster.store.LocalDisk;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * Rejects a member with a separate {@code log.folder} unless {@code log.folders} is set. Otherwise, one member with an
 * empty directory could start a new cluster while the members that have the data are away.
 */
final class SharedFolderCheck {
    private static final String ID = "bourse.folder-id";
    private static final String PATH = "bourse.folder";
    private static final String COUNT = "bourse.folders";

    private SharedFolderCheck() {}

    /** Describes this member's folder in its attributes. Blocks. */
    static void announce(MemberAttributeConfig attributes, LogOptions logs) {
        logs.folder()
                .ifPresent(folder -> identify(attributes, folder)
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
        if (oldest.getAttribute(ID) != null) {
            cluster.getMembers().forEach(other -> requireSameProtocol(own, other));
        }
        boolean mustShare = "0".equals(own.getAttribute(COUNT)) || "0".equals(oldest.getAttribute(COUNT));
        if (id != null && mustShare && !id.equals(oldest.getAttribute(ID))) {
            throw new StartFailure("log.folder: " + describe(own) + " is not the same directory as " + describe(oldest)
                    + ". Give all members one shared directory, or set log.folders on all of them to the"
                    + " number of members that have a directory");
        }
        for (Member other : cluster.getMembers()) {
            if (id != null
                    && !id.equals(other.getAttribute(ID))
                    && own.getAttribute(ClusterNames.DISK).equals(other.getAttribute(ClusterNames.DISK))) {
                throw new StartFailure("log.folder: " + describe(own) + " is a copy of " + describe(other)
                        + ". Start a new member with an empty directory");
            }
        }
    }

    private static void requireSameProtocol(Member own, Member other) {
        if (!Objects.equals(own.getAttribute(ClusterNames.PROTOCOL), other.getAttribute(ClusterNames.PROTOCOL))) {
            throw new StartFailure("cannot join " + other.getAttribute(ClusterNames.NAME) + ", which runs release "
                    + other.getAttribute(ClusterNames.VERSION) + ". Stop all members of the signal pipeline's cluster"
                    + " before you upgrade them. See docs/operate/upgrade.md");
        }
    }

    private static String describe(Member member) {
        return member.getAttribute(PATH) + " of " + member.getAttribute(ClusterNames.NAME) + " on "
                + member.getAddress().getHost();
    }

    /** Paths prove nothing across hosts. A file's inode and time are equal on all mounts, and differ in a copy. */
    private static MemberAttributeConfig identify(MemberAttributeConfig attributes, Path folder) {
        try {
            Path file = PrivateFiles.folder(folder).resolve("identity");
            PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            return attributes
                    .setAttribute(ClusterNames.DISK, LocalDisk.identify(folder))
                    .setAttribute(ID, Files.getAttribute(file, "unix:ino") + "@" + Files.getLastModifiedTime(file));
        } catch (IOException unwritable) {
            throw new StartFailure(
                    "log.folder: must be a writable directory, but is '" + folder + "': " + unwritable, unwritable);
        }
    }
}
