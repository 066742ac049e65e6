package dev.bourse.cli.backup;

import dev.bourse.platform.cluster.store.StandaloneFolder;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the {@code log.folder} of a running process as a crash could have left it. Its files are only appended to or
 * replaced, so an open file and its length are a snapshot, however long the copy takes. Methods block.
 */
final class AnalysisCopy {
    private static final int MAX_ATTEMPTS = 100;

    /** Each kind of file may only refer to data in the later ones. The instruments are opened last. */
    private static final List<String> ORDER =
            List.of("bourse.data.vendors.map", "classification", "state", "signals", "ticks");

    private record OpenFile(Path name, FileChannel channel, long length) {}

    private AnalysisCopy() {}

    /** Whether the folder has the analysis of a process without a cluster. */
    static boolean isStandalone(Path folder) {
        StandaloneFolder standalone = new StandaloneFolder(folder);
        return standalone.exists() && !standalone.belongsToCluster();
    }

    /** Returns the number of copied files. */
    static int write(Path from, Path to) throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            List<OpenFile> files = new ArrayList<>();
            try {
                Map<Path, FileTime> before = checkpoints(from);
                for (Path name : names(from)) {
                    FileChannel channel = FileChannel.open(from.resolve(name));
                    files.add(new OpenFile(name, channel, channel.size()));
                }
                // After a new checkpoint, a log may have dropped entries that the opened checkpoint needs.
                if (before.equals(checkpoints(from))) {
                    for (OpenFile file : files) {
                        copy(file, to.resolve(file.name()));
                    }
                    return files.size();
                }
            } finally {
                for (OpenFile file : files) {
                    file.channel().close();
                }
            }
        }
        throw new IOException("the checkpoints in " + from + " changed during each of " + MAX_ATTEMPTS + " attempts");
    }

    private static List<Path> names(Path folder) throws IOException {
        return PrivateCopy.names(folder, file -> false).stream()
                .sorted(Comparator.comparingInt(AnalysisCopy::rank))
                .toList();
    }

    private static int rank(Path name) {
        int index = ORDER.indexOf(name.getName(0).toString());
        return index < 0 ? ORDER.size() : index;
    }

    private static Map<Path, FileTime> checkpoints(Path folder) throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        for (Path name : names(folder)) {
            if (name.toString().endsWith(".checkpoints")) {
                times.put(name, Files.getLastModifiedTime(folder.resolve(name)));
            }
        }
        return times;
    }

    private static void copy(OpenFile file, Path to) throws IOException {
        Path target = PrivateCopy.parentOf(to).resolve(to.getFileName());
        try (FileChannel out = PrivateFiles.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (file.channel().transferTo(out.position(), file.length() - out.position(), out) > 0) {
                // One call may copy only a part.
            }
        }
    }
}
