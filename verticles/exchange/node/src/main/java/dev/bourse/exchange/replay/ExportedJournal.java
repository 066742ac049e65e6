package dev.bourse.exchange.replay;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replays a file that {@code export} or {@code journal} of release 0.2.0 has written. No later release writes one.
 *
 * <p>The file is little-endian, and begins with {@link #MAGIC} (8 bytes) and a version (4). Each command then has a
 * record: length of the message (4), CRC-32C of all following bytes of the record (4), the command's number (8), its
 * time in microseconds (8), CRC-32C of its outputs (4), the SBE message. Numbers increase by one.
 */
final class ExportedJournal {
    /** The bytes {@code BOURSEJ1}. */
    private static final long MAGIC = 0x31_4A_45_53_52_55_4F_42L;

    private static final int FILE_HEADER = Long.BYTES + Integer.BYTES;
    private static final int CHECKSUM = Integer.BYTES;
    private static final int NUMBER = CHECKSUM + Integer.BYTES;
    private static final int TIME = NUMBER + Long.BYTES;
    private static final int OUTPUTS = TIME + Long.BYTES;
    private static final int RECORD_HEADER = OUTPUTS + Integer.BYTES;
    private static final int MAX_MESSAGE_LENGTH = 1 << 16;

    private final Path file;
    private final InputStream in;
    private final byte[] bytes = new byte[RECORD_HEADER + MAX_MESSAGE_LENGTH];
    private final ByteBuffer fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C checksum = new CRC32C();
    private final List<Replayer.Batch> batches = new ArrayList<>();
    private final Replayer replayer = new Replayer(batches::add);
    private final SequencedExchange exchange = replayer.exchange();
    private long position = FILE_HEADER;
    private int length;

    private ExportedJournal(Path file, InputStream in) {
        this.file = file;
        this.in = in;
    }

    /**
     * Passes on the outputs up to a command, and returns the exchange after it.
     *
     * @throws IOException if the file is truncated or damaged, or this build cannot repeat its outputs
     */
    static SequencedExchange replay(Path file, long lastCommand, OutputConsumer outputs) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            ExportedJournal journal = new ExportedJournal(file, in);
            journal.readHeader();
            while (journal.exchange.commandNumber() < lastCommand && journal.readRecord()) {
                journal.apply(outputs);
            }
            return journal.exchange;
        } catch (DivergenceException | VersionException refused) {
            throw new IOException("cannot replay " + file + ": " + refused.getMessage(), refused);
        }
    }

    private void readHeader() throws IOException {
        if (in.readNBytes(bytes, 0, FILE_HEADER) < FILE_HEADER || fields.getLong(0) != MAGIC) {
            throw new IOException(file + " is not a journal, name an archive or the directory of a node");
        }
        DataVersion.require(file.toString(), fields.getInt(Long.BYTES));
    }

    /** Reads and checks the next record. Returns false at the end of the file. */
    private boolean readRecord() throws IOException {
        int read = in.readNBytes(bytes, 0, RECORD_HEADER);
        if (read == 0) {
            return false;
        }
        if (read < RECORD_HEADER) {
            throw truncated();
        }
        length = fields.getInt(0);
        if (length < 0 || length > MAX_MESSAGE_LENGTH) {
            throw damaged("invalid length " + length);
        }
        if (in.readNBytes(bytes, RECORD_HEADER, length) < length) {
            throw truncated();
        }
        checksum.reset();
        checksum.update(bytes, NUMBER, RECORD_HEADER - NUMBER + length);
        if ((int) checksum.getValue() != fields.getInt(CHECKSUM)) {
            throw damaged("wrong checksum");
        }
        if (fields.getLong(NUMBER) != exchange.commandNumber() + 1) {
            throw damaged("wrong number " + fields.getLong(NUMBER));
        }
        position += RECORD_HEADER + length;
        return true;
    }

    private void apply(OutputConsumer outputs) {
        long first = exchange.outputNumber() + 1;
        batches.clear();
        exchange.apply(new UnsafeBuffer(bytes), RECORD_HEADER, length, fields.getLong(TIME));
        replayer.flush();
        checksum.reset();
        for (Replayer.Batch batch : batches) {
            batch.forEach((buffer, offset, size) -> {
                byte[] copy = new byte[size];
                checksum.update(copy, 0, Messages.copyForComparison(buffer, offset, size, copy));
            });
        }
        if ((int) checksum.getValue() != fields.getInt(OUTPUTS)) {
            throw new DivergenceException(
                    exchange.commandNumber(), first, "it or a later output of the command has another checksum");
        }
        batches.forEach(batch -> batch.forEach(outputs));
    }

    private IOException truncated() {
        long last = exchange.commandNumber();
        return new IOException(file + " is truncated in command " + (last + 1) + ", at byte " + position
                + ". The last complete command is " + last);
    }

    private IOException damaged(String how) {
        return new IOException(
                file + " is damaged at command " + (exchange.commandNumber() + 1) + ", byte " + position + ": " + how);
    }
}
