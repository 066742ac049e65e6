package dev.bourse.exchange.journal;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the commands of a journal file and verifies each record. If a record is truncated, damaged or out of order,
 * reading stops with a {@link JournalException}. Not thread-safe.
 */
public final class JournalReader implements AutoCloseable {
    private static final int BUFFER = 1 << 20;

    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).order(ByteOrder.LITTLE_ENDIAN);
    private final UnsafeBuffer bytes = new UnsafeBuffer(buffer.array());
    private final CRC32C checksum = new CRC32C();
    private final CommandResult result = new CommandResult();
    private long filePosition;
    private long number;
    private long timestamp;
    private int outputs;
    private int offset;
    private int length;

    /** Opens a journal and verifies its header. */
    public JournalReader(Path file) throws IOException, JournalException {
        this.file = file;
        channel = FileChannel.open(file, StandardOpenOption.READ);
        buffer.limit(0);
        try {
            if (!isAvailable(JournalFormat.FILE_HEADER) || buffer.getLong(buffer.position()) != JournalFormat.MAGIC) {
                throw new JournalException(file + " is not a journal: it does not begin with BOURSEJ1");
            }
            DataVersion.require(file.toString(), buffer.getInt(buffer.position() + Long.BYTES));
            advance(JournalFormat.FILE_HEADER);
        } catch (VersionException newer) {
            channel.close();
            throw new JournalException(String.valueOf(newer.getMessage()));
        } catch (IOException | JournalException e) {
            channel.close();
            throw e;
        }
    }

    /** Reads the next command. Returns false at the end of the journal. */
    public boolean next() throws IOException, JournalException {
        if (!isAvailable(1)) {
            return false;
        }
        if (!isAvailable(JournalFormat.RECORD_HEADER)) {
            throw truncated();
        }
        int at = buffer.position();
        length = buffer.getInt(at + JournalFormat.LENGTH);
        if (length < 0 || length > JournalFormat.MAX_MESSAGE_LENGTH) {
            throw damaged("invalid length " + length);
        }
        int whole = JournalFormat.RECORD_HEADER + length;
        if (!isAvailable(whole)) {
            throw truncated();
        }
        at = buffer.position();
        checksum.reset();
        checksum.update(buffer.array(), at + JournalFormat.NUMBER, whole - JournalFormat.NUMBER);
        if ((int) checksum.getValue() != buffer.getInt(at + JournalFormat.CHECKSUM)) {
            throw damaged("wrong checksum");
        }
        long found = buffer.getLong(at + JournalFormat.NUMBER);
        if (found != number + 1) {
            throw damaged("wrong number " + found);
        }
        number = found;
        timestamp = buffer.getLong(at + JournalFormat.TIME);
        outputs = buffer.getInt(at + JournalFormat.OUTPUTS);
        offset = at + JournalFormat.RECORD_HEADER;
        advance(whole);
        return true;
    }

    /**
     * Applies the current command to a core.
     *
     * @throws JournalException if its outputs are not the recorded ones, which are then not passed on
     */
    public void applyTo(ExchangeCore core, OutputConsumer output) throws JournalException {
        long first = core.outputNumber() + 1;
        try {
            if (result.apply(core, bytes, offset, length, timestamp) != outputs) {
                throw new DivergenceException(
                        number, first, "it or a later output of the command has another checksum");
            }
        } catch (DivergenceException | VersionException refused) {
            throw new JournalException("cannot replay " + file + ": " + refused.getMessage());
        }
        result.passTo(output);
    }

    /** Returns the current command's number, 0 before the first. */
    public long number() {
        return number;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private boolean isAvailable(int count) throws IOException {
        if (buffer.remaining() >= count) {
            return true;
        }
        buffer.compact();
        int read = 0;
        while (buffer.hasRemaining() && read >= 0) {
            read = channel.read(buffer);
        }
        buffer.flip();
        return buffer.remaining() >= count;
    }

    private void advance(int count) {
        buffer.position(buffer.position() + count);
        filePosition += count;
    }

    private JournalException truncated() {
        return new JournalException(file + " is truncated in command " + (number + 1) + ", at byte " + filePosition
                + ". The last complete command is " + number);
    }

    private JournalException damaged(String how) {
        return new JournalException(
                file + " is damaged at command " + (number + 1) + ", byte " + filePosition + ": " + how);
    }
}
