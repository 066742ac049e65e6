package dev.bourse.platform.replica;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a replica on a disk, such as {@code ticks-3.7.5f0c}. A name is written by one process and abandoned after
 * its first failed write, so a delayed request can never damage a later version.
 *
 * @param file the replicated file, see {@link #file(String, int)}
 * @param version increases whenever the file gets a new writer or other disks
 * @param attempt tells apart competing attempts to create that version
 */
public record ReplicaName(String file, long version, long attempt) {
    private static final Pattern FORMAT = Pattern.compile("([a-z]+(?:-\\d+)?)\\.(\\d{1,18})\\.([0-9a-f]{1,16})");

    /** Rejects a name that could leave its directory, since names arrive over the network. */
    public ReplicaName {
        if (file.indexOf('/') >= 0) {
            throw new IllegalArgumentException("file must not contain a slash, but is '" + file + "'");
        }
    }

    /** The file with one kind of data for a partition. */
    public static String file(String kind, int partition) {
        return kind + '-' + partition;
    }

    /** Parses a file name, ignoring any suffix. */
    public static Optional<ReplicaName> parse(String name) {
        Matcher parts = FORMAT.matcher(name);
        return parts.lookingAt()
                ? Optional.of(new ReplicaName(
                        parts.group(1), Long.parseLong(parts.group(2)), Long.parseUnsignedLong(parts.group(3), 16)))
                : Optional.empty();
    }

    public String kind() {
        return file.substring(0, file.indexOf('-'));
    }

    public int partition() {
        return Integer.parseInt(file.substring(file.indexOf('-') + 1));
    }

    /** Whether this replica can never be needed again, once the metadata refers to {@code committed}. */
    public boolean isSupersededBy(ReplicaName committed) {
        return file.equals(committed.file) && version <= committed.version && !equals(committed);
    }

    @Override
    public String toString() {
        return file + '.' + version + '.' + Long.toHexString(attempt);
    }
}
