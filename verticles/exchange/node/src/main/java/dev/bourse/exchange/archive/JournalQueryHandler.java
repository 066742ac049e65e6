package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.ArchiveContents.Snapshot;
import dev.bourse.exchange.archive.NodeFiles.Segment;
import dev.bourse.exchange.output.JournalAnswer;
import dev.bourse.exchange.output.JournalAnswer.Part;
import dev.bourse.exchange.output.JournalQuery;
import dev.bourse.exchange.output.NodeSnapshots;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.market.snapshot.VersionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answers one query of a reader from the snapshots and the journal that a node has, in its directory and in its
 * archive. It only copies messages, and holds one file at a time. Not thread-safe. All methods block.
 */
public final class JournalQueryHandler implements AutoCloseable {
    private final Path directory;
    private final String archive;
    private final String fetch;
    /** Receives the files of an archive that only a command can read. */
    private final Path fetched;
    /** The errors that occurred during the search, which are reported if nothing is found. */
    private final List<String> notes = new ArrayList<>();

    /** Receives the parts of an answer. */
    @FunctionalInterface
    public interface Receiver {
        /** Takes a part of at most {@link JournalAnswer#MAX_CONTENT} bytes, and waits if it has no room. */
        void send(Part part, DirectBuffer content, int offset, int length);
    }

    /**
     * @param directory the node's directory
     * @param archive the value of {@code exchange.archive}
     * @param fetch the value of {@code exchange.archive-fetch}
     * @param scratch a folder that this object creates if it needs one, and deletes
     */
    public JournalQueryHandler(Path directory, String archive, String fetch, Path scratch) {
        this.directory = directory;
        this.archive = archive;
        this.fetch = fetch;
        fetched = scratch;
    }

    /**
     * Sends the snapshot that a query asks for, and the journal after it if that is requested.
     *
     * @throws IOException if there is no such snapshot, or a file is missing or damaged
     * @throws UncheckedIOException if the node's directory cannot be read now
     */
    public void answer(JournalQuery.Kind kind, long output, Receiver to) throws IOException {
        List<ArchiveContents> stretches = contents().stretches();
        boolean after = kind == JournalQuery.Kind.STATE_AFTER;
        for (ArchiveContents stretch : after ? stretches : stretches.reversed()) {
            Optional<Snapshot> start = find(stretch.snapshots(), output, after);
            if (start.isPresent() || (!after && hasReplayableBeginning(stretch))) {
                if (start.isPresent()) {
                    send(start.get(), to);
                }
                to.send(Part.START, new UnsafeBuffer(0, 0), 0, 0);
                if (kind == JournalQuery.Kind.JOURNAL) {
                    send(stretch.journal(), start.map(Snapshot::position).orElse(0L), to);
                }
                return;
            }
        }
        notes.addFirst(after ? "it has no later snapshot" : "its journal begins later");
        throw new IOException(String.join(", and ", notes));
    }

    @Override
    public void close() {
        IoUtil.delete(fetched.toFile(), true);
    }

    private boolean hasReplayableBeginning(ArchiveContents stretch) throws IOException {
        int[] version = {0};
        if (stretch.hasBeginning()) {
            use(stretch.journal().subList(0, 1), () -> version[0] = StoredVersions.atStart(stretch));
            if (version[0] < DataVersion.OLDEST) {
                notes.add("only release " + DataVersion.OLDEST_RELEASE + " can replay its beginning");
            }
        }
        return version[0] >= DataVersion.OLDEST;
    }

    private ArchiveContents contents() {
        ArchiveContents own = own();
        if (fetch.isEmpty() && (archive.isEmpty() || JournalArchive.isCommand(archive))) {
            notes.add(archive.isEmpty() ? "exchange.archive is not set" : "exchange.archive-fetch is not set");
            return own;
        }
        try {
            if (!fetch.isEmpty()) {
                fetch(ArchiveContents.INDEX);
            }
            return ArchiveContents.read(fetch.isEmpty() ? Path.of(archive) : fetched)
                    .followedBy(own);
        } catch (IOException unreadable) {
            notes.add("its archive cannot be read: " + unreadable.getMessage());
            return own;
        }
    }

    private ArchiveContents own() {
        try {
            return ArchiveContents.read(directory);
        } catch (IOException changing) {
            throw new UncheckedIOException(changing.getMessage(), changing);
        }
    }

    /** Returns the last intact snapshot that has no output after this one, or the first that has this one. */
    private Optional<Snapshot> find(List<Snapshot> all, long output, boolean after) {
        List<Snapshot> candidates = new ArrayList<>(all);
        Optional<Snapshot> found = Optional.empty();
        while (!candidates.isEmpty()) {
            int middle = candidates.size() / 2;
            Snapshot tried = candidates.remove(middle);
            try {
                long last = lastOutputOf(tried);
                boolean fits = after ? last >= output : last <= output;
                found = fits ? Optional.of(tried) : found;
                (fits == after ? candidates.subList(middle, candidates.size()) : candidates.subList(0, middle)).clear();
            } catch (IOException | UncheckedIOException | SnapshotException damaged) {
                notes.add(String.valueOf(damaged.getMessage()));
            } catch (VersionException unsupported) {
                if (!unsupported.isTooOld()) {
                    throw unsupported;
                }
                candidates.subList(0, middle).clear();
            }
        }
        return found;
    }

    private long lastOutputOf(Snapshot snapshot) throws IOException {
        long[] last = {0};
        use(snapshot.files(), () -> {
            for (Segment file : snapshot.files()) {
                file.check();
            }
            SnapshotFiles.read(snapshot.files(), reader -> last[0] = NodeSnapshots.numberOf(reader));
        });
        return last[0];
    }

    private void send(Snapshot snapshot, Receiver to) throws IOException {
        use(snapshot.files(), () -> {
            try (RecordedMessages messages = SnapshotFiles.openState(snapshot.files())) {
                while (messages.next()) {
                    send(messages, Part.SNAPSHOT, Part.SNAPSHOT, to);
                }
            }
        });
    }

    private void send(List<Segment> journal, long from, Receiver to) throws IOException {
        long sent = from;
        for (Segment part : journal) {
            long position = sent;
            if (part.end() > position) {
                use(List.of(part), () -> {
                    try (RecordedMessages messages = new RecordedMessages(List.of(part), position)) {
                        while (messages.next()) {
                            send(messages, Part.PIECE, Part.MESSAGE, to);
                        }
                    }
                });
                sent = part.end();
            }
        }
    }

    private static void send(RecordedMessages current, Part piece, Part last, Receiver to) {
        int at = 0;
        for (; current.length() - at > JournalAnswer.MAX_CONTENT; at += JournalAnswer.MAX_CONTENT) {
            to.send(piece, current.message(), at, JournalAnswer.MAX_CONTENT);
        }
        to.send(last, current.message(), at, current.length() - at);
    }

    private interface Reading {
        void run() throws IOException;
    }

    /** Reads files. Files that only a command can read are fetched first and deleted afterwards. */
    private void use(List<Segment> files, Reading reading) throws IOException {
        List<Segment> remote =
                files.stream().filter(each -> each.file().startsWith(fetched)).toList();
        try {
            for (Segment each : remote) {
                fetch(each.name());
            }
            reading.run();
        } finally {
            for (Segment each : remote) {
                Files.deleteIfExists(each.file());
            }
        }
    }

    private void fetch(String name) throws IOException {
        Destination.Command.run(fetch, new Destination.Folder(fetched).file(name), name);
    }
}
