package dev.bourse.servers;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file to which Redis appends its commands, each as an array of bulk strings. A power cut can tear its end, which
 * was never answered. Redis refuses zeros there. It also keeps the beginning of a torn transaction, and would take the
 * next commands for a part of it.
 */
final class AppendOnlyFile {
    private static final int PAGE_BYTES = 4_096;
    private static final int LONGEST_NAME = 32;

    private final DataInputStream input;
    private long position;

    private AppendOnlyFile(FileChannel channel) {
        input = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
    }

    /** Removes zeros and an incomplete command or transaction from the end. Redis reports any other damage itself. */
    static void removeTornEnd(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            channel.truncate(endWithoutZeros(channel));
            channel.truncate(new AppendOnlyFile(channel).endOfCompleteChanges());
        }
    }

    /** A complete command ends with a line break, so none of these zeros belongs to one. */
    private static long endWithoutZeros(FileChannel channel) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES);
        long end = channel.size();
        int kept = 0;
        while (kept == 0 && end > 0) {
            long from = Math.max(0, end - PAGE_BYTES);
            kept = channel.read(page.clear().limit((int) (end - from)), from);
            for (; kept > 0 && page.get(kept - 1) == 0; kept--) {
                end--;
            }
        }
        return end;
    }

    private long endOfCompleteChanges() throws IOException {
        long complete = 0;
        boolean inTransaction = false;
        try {
            while (true) {
                String name = readCommand();
                inTransaction = name.equalsIgnoreCase("MULTI") || (inTransaction && !name.equalsIgnoreCase("EXEC"));
                complete = inTransaction ? complete : position;
            }
        } catch (EOFException end) {
            return complete;
        } catch (StreamCorruptedException damaged) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns the command's name. */
    private String readCommand() throws IOException {
        long parts = readLength('*');
        byte[] name = new byte[0];
        for (long part = 0; part < parts; part++) {
            long length = readLength('$');
            if (part == 0 && length <= LONGEST_NAME) {
                name = new byte[(int) length];
                input.readFully(name);
            } else {
                input.skipNBytes(length);
            }
            position += length;
            require(readByte() == '\r' && readByte() == '\n');
        }
        return new String(name, StandardCharsets.US_ASCII);
    }

    private long readLength(char type) throws IOException {
        require(readByte() == type);
        long length = 0;
        for (int next = readByte(); next != '\r'; next = readByte()) {
            length = 10 * length + next - '0';
            require(next >= '0' && next <= '9' && length <= Integer.MAX_VALUE);
        }
        require(readByte() == '\n');
        return length;
    }

    private int readByte() throws IOException {
        position++;
        return input.readUnsignedByte();
    }

    private static void require(boolean wellFormed) throws StreamCorruptedException {
        if (!wellFormed) {
            throw new StreamCorruptedException();
        }
    }
}
