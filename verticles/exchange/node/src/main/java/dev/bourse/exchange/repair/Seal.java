package dev.bourse.exchange.repair;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.bourse.exchange.archive.Damage;
import io.aeron.cluster.NodeStateFile;
import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Protects the two files to which Aeron gives no checksum, the recording log and the node's state, by a copy that has
 * one. It also remembers how far the journal was committed, so that a journal that has lost its end is not taken for a
 * shorter one.
 *
 * <p>The file consists of blocks of 64 bytes, each with 48 bytes of content, the format's version and a CRC-32C. The
 * first block has the positions, and each further one an entry of the recording log. An invalid block is ignored. The
 * seal follows the other files within a second, so it may lack their last change. Not thread-safe.
 */
final class Seal {
    private static final int FORMAT = 1;
    private static final int BLOCK = RecordingLogEntry.LENGTH;
    private static final int CHECKED = RecordingLogEntry.USED + Integer.BYTES;
    /** Failed elections raise the term by at most ten a second. */
    private static final long MAX_TERMS_AHEAD = 10_000;

    private final NodeFolder folder;
    private final Consumer<String> repaired;
    private final Map<Integer, RecordingLogEntry> entries = new HashMap<>();
    private long committed;
    private long vote = -1;
    private long damagedRecording = Damage.NO_RECORDING;
    private long damagedPosition;
    private boolean hasHeader;

    /** @param repaired receives a sentence for each repair */
    Seal(NodeFolder folder, Consumer<String> repaired) throws IOException {
        this.folder = folder;
        this.repaired = repaired;
        byte[] bytes = NodeFolder.content(folder.seal());
        for (int at = 0; at + BLOCK <= bytes.length; at += BLOCK) {
            if (!Arrays.equals(bytes, at, at + BLOCK, block(Arrays.copyOfRange(bytes, at, at + BLOCK)), 0, BLOCK)) {
                continue;
            }
            if (at > 0) {
                entries.put(at / BLOCK - 1, RecordingLogEntry.at(bytes, at));
            } else {
                ByteBuffer header = ByteBuffer.wrap(bytes);
                committed = header.getLong();
                vote = header.getLong();
                damagedRecording = header.getLong();
                damagedPosition = header.getLong();
                hasHeader = true;
            }
        }
    }

    /** Returns a position up to which the journal was once committed. */
    long committed() {
        return committed;
    }

    long vote() {
        return vote;
    }

    /** Returns the recording in which damage was found while the node ran, for the next start to look at. */
    long damagedRecording() {
        return damagedRecording;
    }

    long damagedPosition() {
        return damagedPosition;
    }

    void commit(long position) throws IOException {
        if (position > committed) {
            committed = position;
            writeHeader();
        }
    }

    void note(long recording, long position) throws IOException {
        damagedRecording = recording;
        damagedPosition = position;
        writeHeader();
    }

    /**
     * Accepts what Aeron has appended to the recording log, reverts all other changes, and returns the entries.
     *
     * @param stopped whether the node does not run, so that its file can be replaced
     */
    List<RecordingLogEntry> protectLog(boolean stopped) throws IOException {
        List<RecordingLogEntry> found = RecordingLogEntry.all(NodeFolder.content(folder.recordingLog()));
        int sealed =
                entries.keySet().stream().mapToInt(index -> index + 1).max().orElse(0);
        List<RecordingLogEntry> result = new ArrayList<>();
        for (int i = 0; i < Math.max(sealed, found.size()); i++) {
            RecordingLogEntry known = entries.get(i);
            RecordingLogEntry entry = i < found.size() ? found.get(i) : null;
            if (known != null && (entry == null || !mayBecome(known, entry, found))) {
                restore(i, known, entry);
                result.add(known);
            } else if (entry == null) {
                throw new Damage(folder.recordingLog(), "entry " + i + " is missing");
            } else if (stopped && i >= sealed && Frames.isZero(entry.bytes(), 0, BLOCK)) {
                // The power failed after the file had grown, but before the new entry was written.
                NodeFolder.replace(folder.recordingLog(), RecordingLogEntry.bytes(result));
                break;
            } else {
                result.add(entry);
            }
        }
        requirePlausible(result);
        remember(result);
        return result;
    }

    /** Replaces the recording log of a node that does not run. */
    void replaceLog(List<RecordingLogEntry> changed) throws IOException {
        // In this order, a crash between the two steps is completed or undone by the next start.
        remember(changed);
        NodeFolder.replace(folder.recordingLog(), RecordingLogEntry.bytes(changed));
    }

    /**
     * Checks the term of the node's last vote, and restores it if it is damaged. Too low a term could let it vote
     * twice, and too high a term would spread to all nodes.
     *
     * @param term the last term in the recording log
     * @param stopped whether the node does not run, so that its file can be replaced
     */
    void protectVote(long term, boolean stopped) throws IOException {
        Long found = storedVote();
        long minTerm = Math.max(vote, term);
        if (found != null && found >= vote && found <= minTerm + MAX_TERMS_AHEAD) {
            if (found != vote || !hasHeader) {
                vote = found;
                writeHeader();
            }
        } else if (found != null || stopped) {
            if (Files.exists(folder.nodeState())) {
                new SetAside(folder).copy(folder.nodeState());
                repaired.accept(folder.nodeState() + " was damaged and has been restored to term " + minTerm);
            }
            if (stopped) {
                Files.deleteIfExists(folder.nodeState());
            }
            vote(minTerm);
        }
    }

    /** Stores that the node must not vote in this term or an earlier one. */
    void vote(long term) throws IOException {
        Files.createDirectories(folder.cluster());
        try (NodeStateFile state = new NodeStateFile(folder.cluster().toFile(), true, 1)) {
            state.updateCandidateTermId(term, committed, 0);
        }
        vote = term;
        writeHeader();
    }

    private @Nullable Long storedVote() {
        try (NodeStateFile state = new NodeStateFile(folder.cluster().toFile(), false, 0)) {
            return state.candidateTerm().candidateTermId();
        } catch (IOException | RuntimeException invalid) {
            return null;
        }
    }

    /** Aeron changes an entry in two ways: it ends a term, and it takes a withdrawn snapshot again. */
    private static boolean mayBecome(RecordingLogEntry known, RecordingLogEntry entry, List<RecordingLogEntry> all) {
        if (known.equals(entry)) {
            return true;
        }
        if (known.isWithdrawn()) {
            return entry.isSnapshot()
                    && entry.term() == known.term()
                    && entry.base() == known.base()
                    && entry.position() == known.position()
                    && entry.service() == known.service();
        }
        return known.isTerm()
                && known.withPosition(entry.position()).equals(entry)
                && all.stream()
                        .filter(next -> next.isTerm() && next.term() == known.term() + 1)
                        .findFirst()
                        .map(next -> next.base() == entry.position())
                        .orElse(entry.position() >= 0 && entry.position() % FrameDescriptor.FRAME_ALIGNMENT == 0);
    }

    private void requirePlausible(List<RecordingLogEntry> all) throws Damage {
        List<RecordingLogEntry> terms =
                all.stream().filter(RecordingLogEntry::isTerm).toList();
        if (!all.stream().allMatch(entry -> entry.isTerm() || entry.isSnapshot() || entry.isWithdrawn())
                || terms.stream().map(RecordingLogEntry::recording).distinct().count() > 1
                || terms.stream().map(RecordingLogEntry::term).distinct().count() < terms.size()) {
            throw new Damage(folder.recordingLog(), "its entries contradict each other");
        }
    }

    private void restore(int index, RecordingLogEntry known, @Nullable RecordingLogEntry found) throws IOException {
        if (found != null) {
            new SetAside(folder).copy(folder.recordingLog());
        }
        try (FileChannel log = FileChannel.open(folder.recordingLog(), CREATE, WRITE)) {
            NodeFolder.write(log, (long) index * BLOCK, known.bytes());
            log.force(true);
        }
        repaired.accept(folder.recordingLog() + " was damaged, and its entry " + index + " has been restored");
    }

    private void remember(List<RecordingLogEntry> all) throws IOException {
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).equals(entries.put(i, all.get(i)))) {
                write(i + 1, all.get(i).bytes());
            }
        }
    }

    private void writeHeader() throws IOException {
        write(
                0,
                ByteBuffer.allocate(BLOCK)
                        .putLong(committed)
                        .putLong(vote)
                        .putLong(damagedRecording)
                        .putLong(damagedPosition)
                        .array());
        hasHeader = true;
    }

    private void write(int index, byte[] content) throws IOException {
        Files.createDirectories(folder.cluster());
        try (FileChannel file = FileChannel.open(folder.seal(), CREATE, WRITE)) {
            NodeFolder.write(file, (long) index * BLOCK, block(content));
        }
    }

    private static byte[] block(byte[] content) {
        ByteBuffer block = ByteBuffer.allocate(BLOCK)
                .put(content, 0, RecordingLogEntry.USED)
                .putInt(FORMAT);
        return block.putInt(NodeFolder.checksum(Arrays.copyOf(block.array(), CHECKED)))
                .array();
    }
}
