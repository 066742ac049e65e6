package dev.bourse.exchange.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.archive.Catalog;
import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.output.OutputRecording;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SnapshotMarkerEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.agrona.BitUtil;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes the directory of a stopped node as Aeron would, with a journal of random bytes. The same calls give the same
 * journal. Files have 64 kB.
 */
public final class TestFolder {
    public static final int FILE = 1 << 16;
    /** The id of the journal's recording. */
    public static final int JOURNAL = 1;

    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int PAYLOAD = 1_376;

    final NodeFolder folder;
    private final Random random = new Random(1);
    private final List<RecordingLogEntry> entries = new ArrayList<>();
    private final List<Stream> streams = new ArrayList<>();
    private final Stream outputs = new Stream(OutputRecording.STREAM);
    private final Stream journal = new Stream(100);
    private long term = -1;
    private long base;
    private long time;

    public TestFolder(Path directory) {
        folder = new NodeFolder(directory);
        term();
    }

    /** Begins the term of a new leader. */
    TestFolder term() {
        base = journal.position;
        entries.add(new RecordingLogEntry(journal.id, ++term, base, -1, ++time, -1, RecordingLog.ENTRY_TYPE_TERM));
        return this;
    }

    /** Appends commands of about a kilobyte, and their outputs. */
    public TestFolder commands(int count) {
        for (int i = 0; i < count; i++) {
            byte[] message = new byte[40 + random.nextInt(2_000)];
            random.nextBytes(message);
            message[message.length - 1] = 1;
            journal.append(message);
            new UnsafeBuffer(message).putLong(24, ++time);
            outputs.append(message);
        }
        return this;
    }

    /** Appends the start of a message, as a leader that dies does. */
    public TestFolder firstFragment() {
        journal.frame(DataHeaderFlyweight.HDR_TYPE_DATA, DataHeaderFlyweight.BEGIN_FLAG, new byte[PAYLOAD]);
        return this;
    }

    /** Begins the term of a new leader, with its first message. */
    public TestFolder termEvent() {
        byte[] event = new byte[MessageHeaderEncoder.ENCODED_LENGTH + NewLeadershipTermEventEncoder.BLOCK_LENGTH];
        new NewLeadershipTermEventEncoder().wrapAndApplyHeader(new UnsafeBuffer(event), 0, new MessageHeaderEncoder());
        term().journal.append(event);
        return this;
    }

    public TestFolder snapshot() {
        for (int service = 0; service >= -1; service--) {
            Stream part = new Stream(106 - service);
            byte[] marker = new byte[3_000];
            new SnapshotMarkerEncoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(marker), 0, new MessageHeaderEncoder())
                    .logPosition(journal.position);
            part.append(marker);
            entries.add(new RecordingLogEntry(
                    part.id, term, base, journal.position, time, service, RecordingLog.ENTRY_TYPE_SNAPSHOT));
        }
        return this;
    }

    /** Deletes the files of the journal that are complete. */
    TestFolder purge() {
        journal.start = journal.position / FILE * FILE;
        return this;
    }

    /** Writes the files, and seals them as a start does. */
    public TestFolder write() throws IOException {
        Files.createDirectories(folder.archive());
        List<CatalogEntry> recordings = new ArrayList<>();
        for (Stream each : streams) {
            CatalogEntry recording = each.recording();
            recordings.add(recording);
            for (long at = each.start; at < each.position; at += FILE) {
                byte[] file = new byte[FILE];
                each.bytes.getBytes((int) at, file, 0, (int) Math.min(FILE, each.position - at));
                Files.write(folder.segment(recording, at), file);
            }
        }
        new Catalog(recordings, Set.of(), recordings.size()).write(folder.catalog());
        NodeFolder.replace(folder.recordingLog(), RecordingLogEntry.bytes(entries));
        check();
        return this;
    }

    /** Leaves the journal open, as a kill does. */
    void kill(long committed) throws IOException {
        Catalog catalog = Catalog.read(folder.catalog());
        new Catalog(
                        catalog.recordings().stream()
                                .map(each -> each.isJournal() ? each.between(each.start(), CatalogEntry.OPEN) : each)
                                .toList(),
                        Set.of(),
                        catalog.nextId())
                .write(folder.catalog());
        new Seal(folder, sentence -> {}).commit(committed);
    }

    FolderCheck.Finding check() throws IOException {
        return new FolderCheck(folder, sentence -> {}).run();
    }

    Inventory inventory() throws IOException {
        return Objects.requireNonNull(check().inventory());
    }

    public long end() {
        return journal.position;
    }

    /** The file that has a position. */
    public Path journalFile(long position) {
        return folder.segment(journal.recording(), position);
    }

    Path outputsFile(long position) {
        return folder.segment(outputs.recording(), position);
    }

    Path newestSnapshotFile() {
        return folder.segment(streams.get(streams.size() - 2).recording(), 0);
    }

    /**
     * Flips each bit at the start of each frame, one at a time, and returns those that a check accepts. A length that
     * grows within its alignment is left out, because nothing can tell.
     */
    public static List<String> missedFlips(byte[] file, Predicate<byte[]> accepts) {
        ByteBuffer frames = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        List<String> missed = new ArrayList<>();
        for (int frame = 0; frames.getShort(frame + 6) != 0; frame += BitUtil.align(frames.getInt(frame), HEADER)) {
            int length = frames.getInt(frame);
            // Nothing reads the last 8 bytes of a header.
            for (int bit = 0; bit < 36 * 8; bit = bit == 24 * 8 - 1 ? HEADER * 8 : bit + 1) {
                file[frame + bit / 8] ^= (byte) (1 << bit % 8);
                boolean longer = frames.getInt(frame) > length && frames.getInt(frame) <= BitUtil.align(length, HEADER);
                if (!longer && accepts.test(file)) {
                    missed.add("bit " + bit + " of the frame at " + frame);
                }
                file[frame + bit / 8] ^= (byte) (1 << bit % 8);
            }
        }
        assertThat(accepts.test(file)).as("the intact file is accepted").isTrue();
        return missed;
    }

    public static void flip(Path file, long offset, int bits) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            int before = bytes.read();
            bytes.seek(offset);
            bytes.write(before ^ bits);
        }
    }

    static void zero(Path file, long offset, int length) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            bytes.write(new byte[length]);
        }
    }

    private final class Stream {
        final long id = streams.size();
        final int stream;
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        long start;
        long position;

        Stream(int stream) {
            this.stream = stream;
            streams.add(this);
        }

        void append(byte[] message) {
            int frames = Math.ceilDiv(message.length, PAYLOAD);
            int rest = FILE - (int) (position % FILE);
            if (BitUtil.align(message.length, HEADER) + frames * HEADER > rest) {
                frame(
                        DataHeaderFlyweight.HDR_TYPE_PAD,
                        DataHeaderFlyweight.BEGIN_AND_END_FLAGS,
                        new byte[rest - HEADER]);
            }
            for (int i = 0; i < frames; i++) {
                int flags = (i == 0 ? DataHeaderFlyweight.BEGIN_FLAG : 0)
                        | (i == frames - 1 ? DataHeaderFlyweight.END_FLAG : 0);
                frame(
                        DataHeaderFlyweight.HDR_TYPE_DATA,
                        flags,
                        Arrays.copyOfRange(message, i * PAYLOAD, Math.min(message.length, (i + 1) * PAYLOAD)));
            }
        }

        private void frame(int type, int flags, byte[] payload) {
            byte[] padded = Arrays.copyOf(payload, BitUtil.align(payload.length, HEADER));
            byte[] header = new byte[HEADER];
            new DataHeaderFlyweight(new UnsafeBuffer(header))
                    .termOffset((int) (position % FILE))
                    .termId((int) (position / FILE))
                    .streamId(stream)
                    .sessionId(type == DataHeaderFlyweight.HDR_TYPE_PAD ? 7 : NodeFolder.checksum(padded))
                    .flags((short) flags)
                    .headerType(type)
                    .frameLength(HEADER + payload.length);
            bytes.putBytes((int) position, header);
            bytes.putBytes((int) position + HEADER, padded);
            position += HEADER + padded.length;
        }

        CatalogEntry recording() {
            byte[] descriptor = new byte[160];
            new RecordingDescriptorEncoder()
                    .wrap(new UnsafeBuffer(descriptor), 0)
                    .recordingId(id)
                    .startPosition(start)
                    .stopPosition(position)
                    .segmentFileLength(FILE)
                    .termBufferLength(FILE)
                    .streamId(stream);
            return new CatalogEntry(descriptor);
        }
    }
}
