package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.NodeFiles.Segment;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.VersionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A journal, and the snapshots from which it can be replayed. Its files are in an archive, in the directory of a node,
 * or in several of these. Immutable.
 *
 * <p>An archive has the file {@code index}, which names all others with their positions and checksums. It is stored
 * after them, so it never names a file that is incomplete.
 *
 * @param name names the contents in messages
 * @param journal parts of the journal in order. They can overlap, and have gaps between them
 * @param snapshots snapshots in order, each at a position that the journal has
 */
public record ArchiveContents(
        String name,
        JournalHead head,
        CatalogEntry.Geometry geometry,
        List<Segment> journal,
        List<Snapshot> snapshots) {
    /** The name of an archive's index. */
    public static final String INDEX = "index";

    private static final String KIND = "bourse-archive";

    /** Sorts the files, and leaves out those that are of no use. */
    public ArchiveContents {
        List<Segment> sorted = new ArrayList<>(journal);
        sorted.sort(Comparator.comparingLong(Segment::first).thenComparingLong(part -> -part.end()));
        List<Segment> needed = new ArrayList<>();
        for (Segment part : sorted) {
            if (part.end()
                    > Math.max(
                            part.first(),
                            needed.isEmpty() ? 0 : needed.getLast().end())) {
                needed.add(part);
            }
        }
        journal = List.copyOf(needed);
        List<List<Segment>> stretches = stretches(journal);
        TreeMap<Long, Snapshot> usable = new TreeMap<>();
        for (Snapshot snapshot : snapshots) {
            if (stretches.stream().anyMatch(parts -> has(parts, snapshot.position(), snapshot.position()))) {
                usable.putIfAbsent(snapshot.position(), snapshot);
            }
        }
        snapshots = List.copyOf(usable.values());
    }

    /**
     * A snapshot of the exchange.
     *
     * @param files the state of the exchange
     * @param cluster the state of the consensus module, with sessions and timers
     * @param position position in the journal after the last command that it contains
     * @param time time of the log in microseconds
     */
    public record Snapshot(List<Segment> files, List<Segment> cluster, long position, long time, Term term) {}

    /** The term of a leader, and the position at which it begins. */
    public record Term(long id, long base) {}

    /** Returns whether a path is an archive, one of its indexes, or the directory of a node that has run. */
    public static boolean exists(Path path) {
        return Files.isRegularFile(path) || Files.exists(path.resolve(INDEX)) || isNode(path);
    }

    /** Returns whether a path is the directory of a node that has run. */
    public static boolean isNode(Path path) {
        return Files.exists(path.resolve(NodeFiles.LOG));
    }

    /**
     * Reads the list of files. For a running node, it covers only the committed journal. Blocks.
     *
     * @param path an archive, an index of an archive, or the directory of a node
     */
    public static ArchiveContents read(Path path) throws IOException {
        if (!exists(path)) {
            throw new IOException(path + " is neither an archive (it has no " + INDEX
                    + " file) nor a node directory such as data/exchange/node-0");
        }
        if (isNode(path)) {
            return NodeFiles.contents(path);
        }
        return Files.isDirectory(path)
                ? read(path.resolve(INDEX), path)
                : read(path, Objects.requireNonNull(path.toAbsolutePath().getParent()));
    }

    static ArchiveContents read(Path index, Path folder) throws IOException {
        CheckedText text = CheckedText.read(index, KIND);
        CatalogEntry.Geometry geometry = new CatalogEntry.Geometry(
                (int) text.number("term-length"), (int) text.number("mtu"), (int) text.number("initial-term"));
        Optional<StreamLayout> layout = Optional.of(
                new StreamLayout(CatalogEntry.JOURNAL_STREAM, geometry.termLength(), geometry.initialTerm()));
        List<Segment> journal = new ArrayList<>();
        for (String line : text.all("journal")) {
            String[] words = line.split(" ", -1);
            journal.add(file(folder, words, 2, layout).between(Long.parseLong(words[0]), Long.parseLong(words[1])));
        }
        List<Snapshot> snapshots = new ArrayList<>();
        for (String line : text.all("snapshot")) {
            String[] words = line.split(" ", -1);
            snapshots.add(new Snapshot(
                    List.of(file(folder, words, 4, Optional.empty())),
                    List.of(file(folder, words, 8, Optional.empty())),
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    new Term(Long.parseLong(words[2]), Long.parseLong(words[3]))));
        }
        return new ArchiveContents(folder.toString(), JournalHead.of(text), geometry, journal, snapshots);
    }

    private static Segment file(Path folder, String[] words, int at, Optional<StreamLayout> layout) throws IOException {
        if (!words[at].matches("(journal|snapshots)/\\w[\\w.-]*")) {
            throw new IOException(
                    "the index of " + folder + " refers to file '" + words[at] + "', which is outside the archive");
        }
        long base = Long.parseLong(words[at + 1]);
        long length = Long.parseLong(words[at + 2]);
        Checksum checksum = new Checksum(length, HexFormat.fromHexDigits(words[at + 3]));
        return new Segment(folder.resolve(words[at]), base, base, base + length, Optional.of(checksum), layout);
    }

    /** Returns the index of an archive whose files are all stored. */
    String index() {
        List<String> lines = head.lines();
        lines.add("term-length " + geometry.termLength());
        lines.add("mtu " + geometry.mtu());
        lines.add("initial-term " + geometry.initialTerm());
        journal.forEach(part -> lines.add("journal " + part.first() + " " + part.end() + " " + text(part)));
        for (Snapshot each : snapshots) {
            lines.add("snapshot " + each.position() + " " + each.time() + " "
                    + each.term().id() + " " + each.term().base() + " "
                    + text(each.files().getFirst()) + " " + text(each.cluster().getFirst()));
        }
        return CheckedText.of(KIND, lines);
    }

    private static String text(Segment part) {
        Checksum checksum = part.checksum().orElseThrow();
        return part.name() + " " + part.base() + " " + checksum.length() + " "
                + HexFormat.of().toHexDigits(checksum.crc());
    }

    /** Returns the files of the journal and of all snapshots. */
    public List<Segment> files() {
        List<Segment> all = new ArrayList<>(journal);
        for (Snapshot snapshot : snapshots) {
            all.addAll(snapshot.files());
            all.addAll(snapshot.cluster());
        }
        return all;
    }

    /**
     * Returns this journal, continued by a newer one. If there was a restore in between, the result omits the abandoned
     * branch. Where both overlap, this journal's files are used.
     *
     * @throws IOException if the other one belongs to another exchange, or to a timeline that does not follow this one
     */
    public ArchiveContents followedBy(ArchiveContents newer) throws IOException {
        JournalHead other = newer.head;
        if (!head.isOfSameExchange(other)) {
            throw new IOException(name + " belongs to " + head.timelines().describe() + ", and " + newer.name + " to "
                    + other.timelines().describe() + ". Each exchange needs a separate directory");
        }
        boolean same = head.isOnSameTimeline(other);
        if (!same && other.timeline() <= head.timeline()) {
            throw new IOException(name + " continued on timeline " + head.timeline() + " after a restore, but "
                    + newer.name + " is on " + (other.timeline() == head.timeline() ? "another " : "")
                    + "timeline " + other.timeline() + ". Only one of them may run");
        }
        ArchiveContents kept = same ? this : upTo(head.common(other));
        List<List<Segment>> covered = stretches(kept.journal);
        List<Segment> parts = new ArrayList<>(kept.journal);
        newer.journal.stream()
                .filter(part -> covered.stream().noneMatch(have -> has(have, part.first(), part.end())))
                .forEach(parts::add);
        List<Snapshot> both =
                Stream.concat(kept.snapshots.stream(), newer.snapshots.stream()).toList();
        JournalHead later = same && head.end() > other.end() ? head : other;
        List<JournalHead.Fork> forks =
                same && head.forks().size() > other.forks().size() ? head.forks() : other.forks();
        return new ArchiveContents(
                newer.name,
                new JournalHead(later.timelines(), forks, later.end(), later.time()),
                newer.geometry,
                parts,
                both);
    }

    /** Returns the journal that a restore makes: this one up to a point, from which it belongs to a new timeline. */
    public ArchiveContents forked(JournalPoint point, int timeline) {
        List<JournalHead.Fork> forks = new ArrayList<>(head.forks());
        forks.removeIf(fork -> fork.position() >= point.position());
        forks.add(new JournalHead.Fork(timeline, point.position()));
        return upTo(point.position()).with(new JournalHead(point.timelines(), forks, point.position(), point.time()));
    }

    /** Returns the contents without the parts of the journal and the snapshots that have one of these files. */
    public ArchiveContents without(Predicate<Path> files) {
        Predicate<Segment> unwanted = part -> files.test(part.file());
        return new ArchiveContents(
                name,
                head,
                geometry,
                journal.stream().filter(unwanted.negate()).toList(),
                snapshots.stream()
                        .filter(each -> Stream.concat(each.files().stream(), each.cluster().stream())
                                .noneMatch(unwanted))
                        .toList());
    }

    /**
     * Reads all files, and returns what is intact. From a damaged journal file, it keeps the messages before the
     * damage, and resumes at each position where a message is known to begin. Blocks.
     *
     * @param others further journals, whose ends are such positions
     * @param faults receives a sentence for each file that is missing or damaged
     */
    public ArchiveContents intact(List<ArchiveContents> others, Consumer<String> faults) {
        Set<Path> damaged = new HashSet<>();
        for (Segment part : files()) {
            try {
                part.check();
            } catch (IOException failed) {
                damaged.add(part.file());
                faults.accept(FileFailures.message(failed));
            }
        }
        TreeSet<Long> starts = new TreeSet<>();
        snapshots.forEach(snapshot -> starts.add(snapshot.position()));
        others.forEach(other -> starts.add(other.head.end()));
        List<Segment> parts = new ArrayList<>();
        for (Segment part : journal) {
            if (damaged.contains(part.file())) {
                parts.add(readable(part, part.first()));
                starts.subSet(part.first(), part.end()).forEach(start -> parts.add(readable(part, start)));
            } else {
                parts.add(part);
            }
        }
        List<Snapshot> whole = snapshots.stream()
                .filter(each -> Stream.concat(each.files().stream(), each.cluster().stream())
                        .noneMatch(part -> damaged.contains(part.file())))
                .toList();
        return new ArchiveContents(name, head, geometry, parts, whole);
    }

    private static Segment readable(Segment part, long from) {
        long end = from;
        try (RecordedMessages messages = new RecordedMessages(List.of(part), from)) {
            while (messages.next()) {
                end = messages.position();
            }
            return part.between(from, part.end());
        } catch (IOException damaged) {
            return part.between(from, end);
        }
    }

    /** Returns the same files with another head. */
    public ArchiveContents with(JournalHead other) {
        return new ArchiveContents(name, other, geometry, journal, snapshots);
    }

    ArchiveContents upTo(long position) {
        List<Segment> parts =
                journal.stream().map(part -> part.between(0, position)).toList();
        return new ArchiveContents(name, head, geometry, parts, snapshots);
    }

    /**
     * Returns the stretches without a gap that can be replayed, in order. There are several if a node has deleted a
     * part of its journal before it was copied.
     */
    public List<ArchiveContents> stretches() {
        return stretches(journal).stream()
                .map(parts -> new ArchiveContents(name, head, geometry, parts, snapshots))
                .filter(stretch -> stretch.hasBeginning() || !stretch.snapshots.isEmpty())
                .toList();
    }

    private static List<List<Segment>> stretches(List<Segment> journal) {
        List<List<Segment>> found = new ArrayList<>();
        for (Segment part : journal) {
            if (found.isEmpty() || part.first() > found.getLast().getLast().end()) {
                found.add(new ArrayList<>());
            }
            found.getLast().add(part);
        }
        return found;
    }

    private static boolean has(List<Segment> stretch, long from, long to) {
        return stretch.getFirst().first() <= from && to <= stretch.getLast().end();
    }

    /**
     * Checks that this build can start a node in a directory, and changes nothing. Blocks.
     *
     * @throws VersionException if the node has no snapshot after its switch to a supported version
     */
    public static void requireStartable(Path directory) {
        VersionFile.require(directory);
        try {
            var _ = read(directory).replayable();
        } catch (VersionException unsupported) {
            throw unsupported;
        } catch (IOException | RuntimeException newOrDamaged) {
            // The node creates or repairs its files when it starts.
        }
    }

    /**
     * Returns the part that this build has the rules for. If the journal begins in an older version, that part begins
     * with the first snapshot after the switch. Blocks.
     *
     * @throws VersionException if there is no such snapshot
     */
    public ArchiveContents replayable() {
        int version = StoredVersions.atStart(this);
        if (version >= DataVersion.OLDEST) {
            return this;
        }
        List<Snapshot> later = StoredVersions.supported(snapshots);
        if (later.isEmpty()) {
            DataVersion.require("the last snapshot or the beginning of the journal in " + name, version);
        }
        // One byte before the snapshot is kept, so that the journal is not empty if it ends with the snapshot.
        long from = later.getFirst().position() - 1;
        return new ArchiveContents(
                name + " (only release " + DataVersion.OLDEST_RELEASE
                        + " can replay the part before the first snapshot of version " + DataVersion.OLDEST + ")",
                head,
                geometry,
                journal.stream().map(part -> part.between(from, Segment.OPEN)).toList(),
                later);
    }

    /** Returns whether the journal has its first message. */
    public boolean hasBeginning() {
        return !journal.isEmpty() && journal.getFirst().first() == 0;
    }

    /**
     * Returns the snapshots from which a replay can start: all up to a time, and the first one if the journal has no
     * beginning.
     */
    public List<Snapshot> starts(long until) {
        return snapshots.stream()
                .filter(each -> each.time() <= until || (!hasBeginning() && each.equals(snapshots.getFirst())))
                .toList();
    }
}
