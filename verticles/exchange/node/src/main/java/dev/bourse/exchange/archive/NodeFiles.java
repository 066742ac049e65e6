package dev.bourse.exchange.archive;

import dev.bourse.platform.file.FolderLock;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files in a node's directory: recordings in segments, their catalog, and the list of terms and snapshots. */
public final class NodeFiles {
    /** The number of the exchange among the services of the cluster. */
    static final int SERVICE = 0;

    static final String RECORDINGS = "archive";
    static final String CATALOG = RECORDINGS + "/archive.catalog";
    static final String CLUSTER = "cluster";
    static final String LOG = CLUSTER + "/" + RecordingLog.RECORDING_LOG_FILE_NAME;

    private static final Pattern SEGMENT = Pattern.compile("(\\d+)-(\\d+)\\.rec");

    private NodeFiles() {}

    /**
     * A part of a recording in a file.
     *
     * @param base position of the file's first byte
     * @param first position at which the part begins
     * @param end position after the part, or {@link #OPEN}
     * @param checksum of a file in an archive
     * @param layout of the recording. An archive does not keep that of a snapshot
     */
    public record Segment(
            Path file, long base, long first, long end, Optional<Checksum> checksum, Optional<StreamLayout> layout) {
        /** The end position of a part that extends as far as its file has data. */
        static final long OPEN = Long.MAX_VALUE;

        /** A whole file of a node. */
        Segment(Path file, long base, StreamLayout layout) {
            this(file, base, base, OPEN, Optional.empty(), Optional.of(layout));
        }

        /** Returns the overlap of this part with a range. It is empty if its end is not after its first position. */
        Segment between(long from, long to) {
            return new Segment(file, base, Math.max(first, from), Math.min(end, to), checksum, layout);
        }

        /** Returns the name of the file in its archive. */
        public String name() {
            return file.subpath(file.getNameCount() - 2, file.getNameCount()).toString();
        }

        /** Reads the part, and fails with the name of the file if it is missing or damaged. */
        public void check() throws IOException {
            if (checksum.isEmpty()) {
                RecordedMessages.check(List.of(this));
                return;
            }
            Segment whole = new Segment(file, base, base, base + checksum.get().length(), checksum, layout);
            if (!Checksum.of(List.of(whole)).equals(checksum.get())) {
                throw new IOException(file + " is damaged: checksum mismatch");
            }
        }

        IOException tooShort() {
            return new IOException(file + " is damaged: it has fewer than " + (end - base) + " bytes");
        }
    }

    /**
     * Returns the journal and the snapshots of a node. For a running node, this is what is committed. For a stopped
     * node, it is everything recorded, because a killed node may have answered commands after it last stored its head.
     */
    static ArchiveContents contents(Path directory) throws IOException {
        if (FolderLock.isHeld(directory)) {
            return contents(directory, JournalHead.ofNode(directory));
        }
        JournalHead head = JournalHead.ofNode(directory);
        List<Segment> journal = contents(directory, head.at(head.timelines(), Segment.OPEN, head.time()))
                .journal();
        long end = 0;
        // The last file is empty if the node was killed when it had just created it.
        for (int i = journal.size() - 1; i >= 0 && end == 0; i--) {
            Segment part = journal.get(i);
            Segment open =
                    new Segment(part.file(), part.base(), part.first(), Segment.OPEN, Optional.empty(), part.layout());
            // Everything before the head is committed, even if it has been damaged since.
            long from = head.end() > part.first() && head.end() <= part.end() ? head.end() : part.first();
            end = from > part.first() ? from : 0;
            try (RecordedMessages messages = new RecordedMessages(List.of(open), from)) {
                while (messages.next()) {
                    end = messages.position();
                }
            }
        }
        return contents(directory, head.at(head.timelines(), end, head.time()));
    }

    /** Returns the journal and the snapshots of a node up to the end of a head. Blocks. */
    public static ArchiveContents contents(Path directory, JournalHead head) throws IOException {
        List<RecordingLog.Entry> entries = entries(directory);
        Set<Long> incomplete = new IncompleteSnapshots(directory).recordings();
        Map<Long, CatalogEntry> catalog = catalog(directory);
        Map<Long, List<Segment>> parts = new HashMap<>();
        recordings(directory, catalog)
                .forEach((id, files) -> parts.put(id, parts(files, Objects.requireNonNull(catalog.get(id)))));
        long journal = entries.stream()
                .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_TERM && parts.containsKey(entry.recordingId))
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new IOException(directory + " has no journal"))
                .recordingId;
        Map<Long, List<Segment>> ofCluster = new HashMap<>();
        List<ArchiveContents.Snapshot> snapshots = new ArrayList<>();
        List<RecordingLog.Entry> complete = entries.stream()
                .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.isValid)
                .filter(entry -> !incomplete.contains(entry.recordingId))
                .filter(entry ->
                        isWhole(parts.getOrDefault(entry.recordingId, List.of()), catalog.get(entry.recordingId)))
                .toList();
        complete.stream()
                .filter(entry -> entry.serviceId != SERVICE)
                .forEach(entry -> ofCluster.put(entry.logPosition, parts.get(entry.recordingId)));
        for (RecordingLog.Entry entry : complete) {
            if (entry.serviceId == SERVICE && ofCluster.containsKey(entry.logPosition)) {
                snapshots.add(new ArchiveContents.Snapshot(
                        parts.getOrDefault(entry.recordingId, List.of()),
                        ofCluster.get(entry.logPosition),
                        entry.logPosition,
                        entry.timestamp,
                        new ArchiveContents.Term(entry.leadershipTermId, entry.termBaseLogPosition)));
            }
        }
        CatalogEntry.Geometry geometry =
                Objects.requireNonNull(catalog.get(journal)).geometry();
        return new ArchiveContents(
                        directory.toString(), head, geometry, parts.getOrDefault(journal, List.of()), snapshots)
                .upTo(head.end());
    }

    /** Returns a node's latest snapshot before a committed position, and its journal from there to that position. */
    public static ArchiveContents neededFor(Path directory, long position) throws IOException {
        JournalHead head = JournalHead.ofNode(directory);
        ArchiveContents all = contents(directory, head.at(head.timelines(), position, head.time()));
        long from = all.snapshots().isEmpty() ? 0 : all.snapshots().getLast().position();
        List<Segment> journal =
                all.journal().stream().map(part -> part.between(from, position)).toList();
        return new ArchiveContents(all.name(), all.head(), all.geometry(), journal, all.snapshots());
    }

    private static List<Segment> parts(List<Segment> files, CatalogEntry recording) {
        long stop = recording.stop() < 0 ? Segment.OPEN : recording.stop();
        return files.stream()
                .map(file -> file.between(recording.start(), Math.min(stop, file.base() + recording.segmentLength())))
                .filter(part -> part.first() < part.end())
                .toList();
    }

    private static boolean isWhole(List<Segment> parts, @Nullable CatalogEntry recording) {
        return recording != null
                && !parts.isEmpty()
                && parts.stream().mapToLong(part -> part.end() - part.first()).sum() == recording.stop();
    }

    /** Aeron opens the list for writing, so this reads a copy. */
    private static List<RecordingLog.Entry> entries(Path directory) throws IOException {
        Path copy = Files.createTempDirectory("bourse-archive-");
        Path list = copy.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        try {
            Files.write(list, Files.readAllBytes(directory.resolve(LOG)));
            try (RecordingLog log = new RecordingLog(copy.toFile(), false)) {
                return List.copyOf(log.entries());
            }
        } finally {
            Files.deleteIfExists(list);
            Files.delete(copy);
        }
    }

    /** Returns the files of a recording in order. */
    static List<Segment> segments(Path directory, long recording) throws IOException {
        return recordings(directory, catalog(directory)).getOrDefault(recording, List.of());
    }

    private static Map<Long, CatalogEntry> catalog(Path directory) throws IOException {
        return Catalog.readRunning(directory.resolve(CATALOG)).recordings().stream()
                .collect(Collectors.toMap(CatalogEntry::id, each -> each));
    }

    /** Returns the files of a catalog's recordings in order, by the number of the recording. */
    private static Map<Long, List<Segment>> recordings(Path directory, Map<Long, CatalogEntry> catalog)
            throws IOException {
        Map<Long, List<Segment>> found = new HashMap<>();
        try (Stream<Path> files = Files.list(directory.resolve(RECORDINGS))) {
            files.forEach(file -> {
                Matcher name = SEGMENT.matcher(String.valueOf(file.getFileName()));
                CatalogEntry recording = name.matches() ? catalog.get(Long.parseLong(name.group(1))) : null;
                if (recording != null) {
                    found.computeIfAbsent(recording.id(), id -> new ArrayList<>())
                            .add(new Segment(file, Long.parseLong(name.group(2)), recording.layout()));
                }
            });
        }
        found.values().forEach(segments -> segments.sort(Comparator.comparingLong(Segment::base)));
        return found;
    }

    /**
     * Returns the valid snapshots in order. Each snapshot has two entries, one of the service and one of the cluster.
     */
    static List<RecordingLog.Entry> snapshots(RecordingLog log) {
        return log.entries().stream()
                .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.isValid)
                .sorted(Comparator.comparingLong(entry -> entry.logPosition))
                .toList();
    }
}
