package dev.bourse.exchange.archive;

import io.aeron.archive.ArchiveTool;
import io.aeron.cluster.RecordingLog;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates a node's directory from the archive of its journal. It contains the archived journal and the snapshots. The
 * node creates its outputs again, starting from the newest snapshot.
 */
public final class RestoredNode {
    private static final Pattern RECORDING = Pattern.compile("recordingId=(\\d+)");
    private static final Pattern START = Pattern.compile("startPosition=(\\d+)");

    private RestoredNode() {}

    /** Restores a node. Returns how many files were copied. */
    public static int restore(Path archive, Path directory) throws IOException {
        ArchiveContents.read(archive);
        if (Files.exists(directory)) {
            throw new IOException(directory + " exists already, choose a new directory");
        }
        Destination node = Destination.of(directory.toString());
        node.store(archive.resolve(NodeFiles.CATALOG), NodeFiles.CATALOG);
        node.store(archive.resolve(NodeFiles.MARK), NodeFiles.MARK);
        node.store(archive.resolve(NodeFiles.LOG), NodeFiles.LOG);
        File recordings = directory.resolve(NodeFiles.RECORDINGS).toFile();
        Set<Long> needed = new HashSet<>();
        long journal;
        try (RecordingLog log =
                new RecordingLog(directory.resolve(NodeFiles.CLUSTER).toFile(), false)) {
            journal = log.findLastTermRecordingId();
            List<RecordingLog.Entry> snapshots = NodeFiles.snapshots(log);
            snapshots.forEach(snapshot -> needed.add(snapshot.recordingId));
        }
        int files = 0;
        needed.add(journal);
        Matcher ids = RECORDING.matcher(output(out -> ArchiveTool.describeAll(out, recordings)));
        while (ids.find()) {
            long id = Long.parseLong(ids.group(1));
            List<NodeFiles.Segment> segments = needed.contains(id) ? NodeFiles.segments(archive, id) : List.of();
            long start = segments.size() > 1 ? start(recordings, id) : 0;
            for (int i = 0; i < segments.size(); i++) {
                if (i + 1 == segments.size() || segments.get(i + 1).base() > start) {
                    Path file = segments.get(i).file();
                    node.store(file, NodeFiles.RECORDINGS + "/" + file.getFileName());
                    files++;
                }
            }
            if (segments.isEmpty()) {
                output(out -> ArchiveTool.markRecordingInvalid(out, recordings, id));
            }
        }
        // The mark file would tell Aeron that another process uses the directory.
        Files.delete(directory.resolve(NodeFiles.MARK));
        return files;
    }

    private static long start(File recordings, long id) throws IOException {
        Matcher start = START.matcher(output(out -> ArchiveTool.describeRecording(out, recordings, id)));
        if (!start.find()) {
            throw new IOException("the catalog has no start position of recording " + id);
        }
        return Long.parseLong(start.group(1));
    }

    /** A call of Aeron's archive tool, which returns its result as text only. */
    private interface Query {
        void run(PrintStream out);
    }

    private static String output(Query query) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(text, false, StandardCharsets.UTF_8)) {
            query.run(out);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
