package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.ClaimSessionEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.ImportSessionsEncoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.ReadSessionEncoder;
import dev.bourse.exchange.protocol.SessionDataDecoder;
import dev.bourse.exchange.protocol.WriteSessionEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the commands for one claim of a FIX session, each as a new array. Not thread-safe. */
public final class SessionCommands {
    /** The words of eight bytes in a part of an entry. */
    public static final int PART_WORDS = WriteSessionEncoder.dataLength();

    /** The words that one command reads. Their outputs fit into its answer. */
    public static final int PAGE_WORDS = 14 * PART_WORDS;

    /** The core confirms a long entry after every so many parts. */
    public static final int CONFIRMED_PARTS = 64;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final int session;
    private final long epoch;
    private int part;

    public SessionCommands(int session, long epoch) {
        this.session = session;
        this.epoch = epoch;
    }

    /** Claims a session. {@code importedId} is 0 for a logon. */
    public static byte[] claim(long correlationId, long owner, long key, int importedId, int maxSessions) {
        byte[] command = new byte[HEADER + ClaimSessionEncoder.BLOCK_LENGTH];
        new ClaimSessionEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderEncoder())
                .correlationId(correlationId)
                .owner(owner)
                .key(key)
                .importedId(importedId)
                .maxSessions(maxSessions);
        return command;
    }

    /** Asks whether the import of sessions is due, or ends it. */
    public static byte[] importSessions(long correlationId, boolean done) {
        byte[] command = new byte[HEADER + ImportSessionsEncoder.BLOCK_LENGTH];
        new ImportSessionsEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderEncoder())
                .correlationId(correlationId)
                .done(done ? Flag.YES : Flag.NO);
        return command;
    }

    /** Reads a page of the kept words. */
    public byte[] read(long correlationId, int from) {
        byte[] command = new byte[HEADER + ReadSessionEncoder.BLOCK_LENGTH];
        new ReadSessionEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderEncoder())
                .correlationId(correlationId)
                .epoch(epoch)
                .sessionId(session)
                .from(from);
        return command;
    }

    /**
     * Splits the next entry into commands. The published and the kept bytes are each padded with zeros to whole words.
     */
    public List<byte[]> write(byte[] published, byte[] kept, boolean checkpoint, int stream) {
        int firstKept = Math.ceilDiv(published.length, Long.BYTES);
        int end = firstKept + Math.ceilDiv(kept.length, Long.BYTES);
        byte[] entry = Arrays.copyOf(published, end * Long.BYTES);
        System.arraycopy(kept, 0, entry, firstKept * Long.BYTES, kept.length);
        List<byte[]> parts = new ArrayList<>();
        for (int at = 0; at < end; at += PART_WORDS) {
            int words = Math.min(PART_WORDS, end - at);
            byte[] command = new byte[HEADER + WriteSessionEncoder.BLOCK_LENGTH];
            new WriteSessionEncoder()
                            .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderEncoder())
                            .epoch(epoch)
                            .sessionId(session)
                            .part(++part)
                            .stream(stream)
                            .words((short) words)
                            .published((short) Math.clamp(firstKept - at, 0, words))
                            .checkpoint(checkpoint ? Flag.YES : Flag.NO)
                            .last(at + words == end ? Flag.YES : Flag.NO);
            System.arraycopy(
                    entry,
                    at * Long.BYTES,
                    command,
                    HEADER + WriteSessionEncoder.dataEncodingOffset(),
                    words * Long.BYTES);
            parts.add(command);
        }
        return parts;
    }

    /** Copies the words of an output. */
    public static byte[] bytesOf(SessionDataDecoder output) {
        byte[] bytes = new byte[output.words() * Long.BYTES];
        output.buffer().getBytes(output.offset() + SessionDataDecoder.dataEncodingOffset(), bytes);
        return bytes;
    }
}
