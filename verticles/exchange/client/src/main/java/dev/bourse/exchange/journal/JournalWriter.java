package dev.bourse.exchange.journal;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;

/** Writes a journal file and replaces an existing one. Commands are buffered until {@link #close}. Not thread-safe. */
public final class JournalWriter implements AutoCloseable {
    private static final int BUFFER = 1 << 20;

    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C checksum = new CRC32C();
    private final CommandResult result = new CommandResult();
    private long number;

    /** Creates a journal. Its first command gets number 1. */
    public JournalWriter(Path file) throws IOException {
        // Only this user may read the file, because it has the commands of all accounts.
        channel = PrivateFiles.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        buffer.putLong(JournalFormat.MAGIC).putInt(DataVersion.OLDEST);
    }

    /** Applies a command to a core, and appends it with the checksum of its outputs. */
    public void append(
            ExchangeCore core,
            DirectBuffer message,
            int offset,
            int length,
            long timestampMicros,
            OutputConsumer output)
            throws IOException {
        int outputs = result.apply(core, message, offset, length, timestampMicros);
        if (buffer.remaining() < JournalFormat.RECORD_HEADER + length) {
            flush();
        }
        int at = buffer.position();
        buffer.putInt(length)
                .putInt(0)
                .putLong(++number)
                .putLong(timestampMicros)
                .putInt(outputs);
        message.getBytes(offset, buffer, length);
        checksum.reset();
        checksum.update(
                buffer.array(), at + JournalFormat.NUMBER, JournalFormat.RECORD_HEADER - JournalFormat.NUMBER + length);
        buffer.putInt(at + JournalFormat.CHECKSUM, (int) checksum.getValue());
        result.passTo(output);
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            flush();
        }
    }

    private void flush() throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        buffer.clear();
    }
}
