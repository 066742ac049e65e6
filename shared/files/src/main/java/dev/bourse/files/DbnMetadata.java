package dev.bourse.files;

import dev.bourse.platform.file.BoundedInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The header of a DBN file. Records name an instrument by a number, and the header has its symbol for each day. */
final class DbnMetadata {
    private static final List<String> SCHEMAS = List.of(
            ("mbo mbp-1 mbp-10 tbbo trades ohlcv-1s ohlcv-1m ohlcv-1h ohlcv-1d definition statistics status imbalance"
                            + " ohlcv-eod cmbp-1 cbbo-1s cbbo-1m tcbbo bbo-1s bbo-1m")
                    .split(" "));
    private static final int FIXED_BYTES = 100;
    private static final int MAX_MAPPINGS = 2_000_000;
    private static final int MAX_SYMBOL_BYTES = 255;
    private static final long DAY_NANOS = 86_400_000_000_000L;

    private final int version;
    private final int symbolBytes;
    private final String description;
    private final Map<Long, Mapping> mappings = new HashMap<>();
    private int count;
    private long bytesLeft = 8;

    /** The symbol of an instrument number for a range of days, with a link to the number's next mapping. */
    private record Mapping(
            long fromDay,
            long toDay,
            String symbol,
            @Nullable Mapping other) {}

    /** Reads up to the first record. */
    DbnMetadata(InputStream input) throws IOException {
        ByteBuffer prelude = read(input, 8);
        version = prelude.get(3);
        if (!DbnReader.begins(prelude.array())) {
            throw new IOException("the file does not begin with DBN");
        }
        if (version < 1 || version > 3) {
            throw new IOException("the DBN version must be from 1 to 3, but is " + version);
        }
        bytesLeft = Integer.toUnsignedLong(prelude.getInt(4));
        ByteBuffer fixed = read(input, FIXED_BYTES);
        int schema = Short.toUnsignedInt(fixed.getShort(16));
        description = "DBN " + version + " of " + text(fixed.array(), 0, 16) + ", "
                + (schema < SCHEMAS.size() ? "schema " + SCHEMAS.get(schema) : "several schemas");
        symbolBytes = version == 1 ? 22 : Short.toUnsignedInt(fixed.getShort(45));
        if (symbolBytes == 0 || symbolBytes > MAX_SYMBOL_BYTES) {
            throw damage("symbols must have 1 to " + MAX_SYMBOL_BYTES + " bytes, but have " + symbolBytes);
        }
        skip(input, whole(input));
        // The symbols that were requested, partially found, and not found.
        for (int list = 0; list < 3; list++) {
            skip(input, whole(input) * symbolBytes);
        }
        boolean askedByNumber = fixed.get(version == 1 ? 50 : 42) == 0 && fixed.get(version == 1 ? 51 : 43) != 0;
        for (long left = whole(input); left > 0; left--) {
            readMappings(input, askedByNumber);
        }
        skip(input, bytesLeft);
    }

    private void readMappings(InputStream input, boolean askedByNumber) throws IOException {
        String asked = text(read(input, symbolBytes).array(), 0, symbolBytes);
        for (long left = whole(input); left > 0; left--) {
            long from = day(whole(input));
            long to = day(whole(input));
            String found = text(read(input, symbolBytes).array(), 0, symbolBytes);
            String number = askedByNumber ? asked : found;
            if (number.matches("\\d{1,10}") && !found.isEmpty()) {
                if (++count > MAX_MAPPINGS) {
                    throw new IOException("the file has more than " + MAX_MAPPINGS + " symbol mappings");
                }
                long id = Long.parseLong(number);
                mappings.put(id, new Mapping(from, to, askedByNumber ? found : asked, mappings.get(id)));
            }
        }
    }

    /** Adds the symbol mapping record of a live session. Returns false if it is too short or the table is full. */
    boolean map(long instrument, byte[] mapping, int length) {
        int from = version == 1 ? 16 + symbolBytes : 18 + symbolBytes;
        if (from + symbolBytes > length || mappings.size() >= MAX_MAPPINGS) {
            return false;
        }
        mappings.put(instrument, new Mapping(0, Long.MAX_VALUE, text(mapping, from, symbolBytes), null));
        return true;
    }

    String symbol(long instrument, long nanos) {
        long day = nanos / DAY_NANOS;
        for (Mapping mapping = mappings.get(instrument); mapping != null; mapping = mapping.other) {
            if (day >= mapping.fromDay && day < mapping.toDay) {
                return mapping.symbol;
            }
        }
        return Long.toString(instrument);
    }

    private static long day(long date) throws IOException {
        try {
            return LocalDate.of((int) (date / 10_000), (int) (date / 100 % 100), (int) (date % 100))
                    .toEpochDay();
        } catch (DateTimeException invalid) {
            throw new IOException("the metadata is damaged: " + date + " is not a date in yyyymmdd format", invalid);
        }
    }

    private static String text(byte[] bytes, int from, int length) {
        int end = from;
        while (end < from + length && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, from, end - from, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
    }

    private long whole(InputStream input) throws IOException {
        return Integer.toUnsignedLong(read(input, Integer.BYTES).getInt());
    }

    private void skip(InputStream input, long bytes) throws IOException {
        for (long left = bytes; left > 0; left -= 1 << 16) {
            read(input, (int) Math.min(left, 1 << 16));
        }
    }

    private ByteBuffer read(InputStream input, int bytes) throws IOException {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw damage("its sections exceed its total length");
        }
        try {
            byte[] read = input.readNBytes(bytes);
            if (read.length < bytes) {
                throw new EOFException();
            }
            return ByteBuffer.wrap(read).order(ByteOrder.LITTLE_ENDIAN);
        } catch (BoundedInput.TooLargeException tooLarge) {
            throw tooLarge;
        } catch (IOException broken) {
            throw new IOException("the metadata is damaged or truncated", broken);
        }
    }

    private static IOException damage(String reason) {
        return new IOException("the metadata is damaged: " + reason);
    }

    @Override
    public String toString() {
        return description;
    }
}
