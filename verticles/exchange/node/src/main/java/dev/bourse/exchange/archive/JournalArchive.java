package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.ArchiveContents.Snapshot;
import dev.bourse.exchange.archive.NodeFiles.Segment;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adds journals and snapshots to an archive. Only committed messages are archived, and each is checked first. Complete
 * files are stored once, and the last file of the journal again when it has grown.
 *
 * <p>A file is named by its timeline and its position in the journal, which are the same on all nodes. So the nodes can
 * share a folder, and a restored node goes on in it without touching the branch that was abandoned. Not thread-safe.
 * All methods block.
 */
public final class JournalArchive {
    private final Destination destination;
    /** The folder to which the names of the index refer. It has no files if the destination is a command. */
    private final Path folder;

    private final Path index;

    private JournalArchive(Destination destination, Path folder, Path index) {
        this.destination = destination;
        this.folder = folder;
        this.index = index;
    }

    /** Returns the archive in a folder, which is created with its first file. */
    public static JournalArchive in(Path folder) {
        return new JournalArchive(new Destination.Folder(folder), folder, folder.resolve(ArchiveContents.INDEX));
    }

    /**
     * Returns the archive of a node.
     *
     * @param setting a folder, or a command with {@code %p} for the file and {@code %f} for its name
     * @param directory the node's directory, which keeps a copy of the index for a command
     */
    public static JournalArchive of(String setting, Path directory) {
        if (!isCommand(setting)) {
            return in(Path.of(setting));
        }
        Path index = directory.resolve("archived-" + HexFormat.of().toHexDigits(setting.hashCode()));
        return new JournalArchive(new Destination.Command(setting, directory.resolve("archiving")), index, index);
    }

    /** Returns whether a value of {@code exchange.archive} is a command and no folder. */
    public static boolean isCommand(String setting) {
        return setting.contains("%p");
    }

    /**
     * Stores what the archive lacks of a journal. Its files must not be deleted before this method returns.
     *
     * @return what the archive has now
     * @throws FolderLock.InUse if another node is adding to the folder
     * @throws IOException if a file is damaged or could not be stored, or the archive is that of another exchange
     */
    public ArchiveContents add(ArchiveContents source) throws IOException {
        return add(source, file -> false);
    }

    /** @param linked says which files of another archive need no copy, because a hard link will do */
    public ArchiveContents add(ArchiveContents source, Predicate<Path> linked) throws IOException {
        if (!(destination instanceof Destination.Folder files)) {
            return update(source, linked);
        }
        files.file(ArchiveContents.INDEX);
        try (FolderLock _ = FolderLock.acquire(folder)) {
            return update(source, linked);
        }
    }

    private ArchiveContents update(ArchiveContents source, Predicate<Path> linked) throws IOException {
        ArchiveContents before = Files.exists(index) ? ArchiveContents.read(index, folder) : null;
        ArchiveContents all = before == null ? source : before.followedBy(source);
        Copy copy = new Copy(before == null ? Set.of() : Set.copyOf(paths(before)), linked);
        String timeline = all.head().timeline() + "-";
        List<Segment> journal = new ArrayList<>();
        for (Segment part : all.journal()) {
            journal.add(copy.of(List.of(part), "journal/" + timeline + digits(part.first()), part.layout()));
        }
        List<Snapshot> snapshots = new ArrayList<>();
        for (Snapshot each : all.snapshots()) {
            String name = "snapshots/" + timeline + digits(each.position());
            snapshots.add(new Snapshot(
                    List.of(copy.of(each.files(), name + ".state", Optional.empty())),
                    List.of(copy.of(each.cluster(), name + ".cluster", Optional.empty())),
                    each.position(),
                    each.time(),
                    each.term()));
        }
        ArchiveContents stored = new ArchiveContents(folder.toString(), all.head(), all.geometry(), journal, snapshots);
        if (before != null && !before.head().isOnSameTimeline(stored.head())) {
            destination.store(nameOfCopy(before), Destination.text(before.index()));
        }
        if (before == null || !stored.equals(before)) {
            storeIndex(stored);
        }
        return stored;
    }

    private void storeIndex(ArchiveContents stored) throws IOException {
        String text = stored.index();
        destination.store(ArchiveContents.INDEX, Destination.text(text));
        if (destination instanceof Destination.Command) {
            // A node that has lost its disk begins a new index, which must not replace the only list of older files.
            destination.store(nameOfCopy(stored), Destination.text(text));
            PrivateFiles.replace(index, text);
        }
    }

    private static String nameOfCopy(ArchiveContents contents) {
        long first =
                contents.journal().isEmpty() ? 0 : contents.journal().getFirst().first();
        return ArchiveContents.INDEX + "-" + contents.head().timeline() + (first == 0 ? "" : "-" + digits(first));
    }

    private static List<Path> paths(ArchiveContents contents) {
        return contents.files().stream().map(Segment::file).toList();
    }

    private static String digits(long position) {
        return "%016d".formatted(position);
    }

    /** Brings files into the archive. */
    private final class Copy {
        private final Set<Path> stored;
        private final Predicate<Path> linked;

        Copy(Set<Path> stored, Predicate<Path> linked) {
            this.stored = stored;
            this.linked = linked;
        }

        /**
         * Stores parts of a recording as one file of the archive, unless it is there already, and returns that file.
         */
        Segment of(List<Segment> parts, String name, Optional<StreamLayout> layout) throws IOException {
            Segment first = parts.getFirst();
            if (stored.contains(first.file())) {
                return first;
            }
            if (linked.test(first.file()) && link(first)) {
                return new Segment(
                        folder.resolve(first.name()),
                        first.base(),
                        first.first(),
                        first.end(),
                        first.checksum(),
                        layout);
            }
            RecordedMessages.check(parts);
            Checksum checksum = Checksum.of(parts);
            destination.store(name, Destination.parts(parts));
            return new Segment(
                    folder.resolve(name),
                    first.first(),
                    first.first(),
                    parts.getLast().end(),
                    Optional.of(checksum),
                    layout);
        }

        private boolean link(Segment part) throws IOException {
            Path target = new Destination.Folder(folder).file(part.name());
            try {
                Files.createLink(target, part.file());
                return true;
            } catch (FileSystemException | UnsupportedOperationException noLinks) {
                return false;
            }
        }
    }
}
