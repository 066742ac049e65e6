package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files with a cluster's logs or checkpoints of one kind, named {@code PARTITION-EPOCH}. Each owner of a partition
 * writes a file of its own. So processes can share the folder, and a replaced owner cannot damage the file of its
 * successor. Methods block.
 *
 * @param folder the folder of the kind
 */
public record DiskCopies(Path folder) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,9})-(\\d{1,18})");

    /** The file of one owner. */
    public record Copy(int partition, long epoch, Path path) {}

    Path path(int partition, long epoch) throws IOException {
        return PrivateFiles.folder(folder).resolve(partition + "-" + epoch);
    }

    /** All files with content, the highest epoch first. */
    public List<Copy> newestFirst() throws IOException {
        List<Copy> found = new ArrayList<>();
        for (Path file : files(folder)) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                found.add(new Copy(Integer.parseInt(name.group(1)), Long.parseLong(name.group(2)), file));
            }
        }
        found.sort(Comparator.comparingLong(Copy::epoch).reversed());
        return found;
    }

    /** Deletes the files of a partition's earlier owners. */
    void deleteBefore(int partition, long epoch) throws IOException {
        for (Copy copy : newestFirst()) {
            if (copy.partition() == partition && copy.epoch() < epoch) {
                Files.deleteIfExists(copy.path());
            }
        }
    }

    /** The files of a folder, except those that a process left incomplete when it died. */
    public static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(PrivateFiles.folder(folder))) {
            return files.filter(file -> !file.toString().endsWith(RecordFile.PART) && hasContent(file))
                    .toList();
        }
    }

    private static boolean hasContent(Path file) {
        try {
            return Files.size(file) > 0;
        } catch (IOException deletedMeanwhile) {
            return false;
        }
    }
}
