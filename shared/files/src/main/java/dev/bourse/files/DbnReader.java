package dev.bourse.files;

import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Reads Databento Binary Encoding (DBN) of versions 1 to 3, one record at a time. The accessors describe the current
 * record. Used by one thread.
 *
 * <pre>{@code
 * try (DbnReader dbn = new DbnReader(Compression.open(path, maxRatio))) {
 *     while (dbn.next()) {
 *         if (dbn.kind() == DbnReader.Kind.ORDER) { ... dbn.action() ... }
 *     }
 * }
 * }</pre>
 */
public final class DbnReader implements Closeable {
    /** Prices count billionths. */
    public static final int PRICE_DECIMALS = 9;

    /** Stands for no price, as on a side without orders. */
    public static final long NO_PRICE = Long.MAX_VALUE;

    /** The value of a missing timestamp. */
    public static final long NO_TIME = -1;

    /** The flag of the last record of an event of the venue. Only then is the book consistent. */
    public static final int LAST = 1 << 7;

    /** The flag of a record that replaces the best level of its side, and is no single order. */
    public static final int TOP_OF_BOOK = 1 << 6;

    /** The flag of a record that repeats the book, and is no event. */
    public static final int SNAPSHOT = 1 << 5;

    /** The flag of a record that is a whole level, and no single order. */
    public static final int LEVEL = 1 << 4;

    private static final int HEADER_BYTES = 16;
    private static final int LEVELS = 48;
    private static final int LEVEL_BYTES = 32;
    private static final int SYMBOL_MAPPING = 0x16;

    private final InputStream input;
    private final DbnMetadata metadata;
    private final ByteBuffer current = ByteBuffer.allocate(4 * 0xff).order(ByteOrder.LITTLE_ENDIAN);
    private Kind kind = Kind.OTHER;
    private long number;

    /** What a record is. */
    public enum Kind {
        /** An event of one order: the schema mbo. */
        ORDER(56),
        /** The schema trades. */
        TRADE(48),
        /** An event with the best level: mbp-1, tbbo, cmbp-1 and tcbbo. */
        BEST_LEVEL(80),
        /** An event with ten levels: mbp-10. */
        TEN_LEVELS(368),
        /** The best level at {@link DbnReader#receiveTime}, with the last trade before it: bbo and cbbo. */
        SAMPLE(80),
        /** A bar that starts at {@link DbnReader#eventTime}: ohlcv. */
        BAR(56),
        /** A change of the trading status: the schema status. */
        STATUS(40),
        /** Definitions, statistics and the like. Only the event time and the instrument can be read. */
        OTHER(HEADER_BYTES);

        private final int bytes;

        Kind(int bytes) {
            this.bytes = bytes;
        }
    }

    /**
     * Reads the metadata. A failure closes the stream.
     *
     * @param content without compression
     * @throws IOException if it is damaged or no DBN
     */
    public DbnReader(InputStream content) throws IOException {
        this.input = new BufferedInputStream(content, 1 << 16);
        try {
            this.metadata = new DbnMetadata(input);
        } catch (IOException unreadable) {
            content.close();
            throw unreadable;
        }
    }

    /** Whether content that begins with these bytes is DBN, of whatever version. */
    public static boolean begins(byte[] head) {
        return head.length > 3 && head[0] == 'D' && head[1] == 'B' && head[2] == 'N' && head[3] >= 0 && head[3] < '\t';
    }

    /**
     * Moves to the next record. Returns false at the end.
     *
     * @throws IOException with the number of the record and the reason, if it is damaged
     */
    public boolean next() throws IOException {
        int length = fill();
        if (length < 0) {
            return false;
        }
        kind = kindOf(type());
        if (length < kind.bytes) {
            throw damage("it has " + length + " bytes, but its type " + type() + " needs " + kind.bytes);
        }
        if (type() == SYMBOL_MAPPING && !metadata.map(instrument(), current.array(), length)) {
            throw damage("a symbol mapping is truncated, or the file has too many");
        }
        if (kind != Kind.OTHER && kind != Kind.BAR && kind != Kind.STATUS) {
            require("side", side(), "ABN");
            if (kind != Kind.SAMPLE) {
                require("action", action(), "ACMRTFN");
            }
        }
        return true;
    }

    /** Returns the length of the record, or -1 at the end. */
    private int fill() throws IOException {
        number++;
        try {
            int length = 4 * input.read();
            if (length < 0) {
                number--;
                return -1;
            }
            if (length >= HEADER_BYTES && input.readNBytes(current.array(), 1, length - 1) < length - 1) {
                throw new EOFException();
            }
            if (length >= HEADER_BYTES) {
                return length;
            }
        } catch (BoundedInput.TooLargeException tooLarge) {
            throw tooLarge;
        } catch (IOException broken) {
            throw new IOException("record " + number + ": the file is damaged or truncated", broken);
        }
        throw damage("its length is less than the " + HEADER_BYTES + " bytes of a header");
    }

    private Kind kindOf(int type) throws IOException {
        return switch (type) {
            case 0xA0 -> Kind.ORDER;
            case 0x00 -> Kind.TRADE;
            case 0x01, 0xB1, 0xC2 -> Kind.BEST_LEVEL;
            case 0x0A -> Kind.TEN_LEVELS;
            case 0xC0, 0xC1, 0xC3, 0xC4 -> Kind.SAMPLE;
            case 0x11, 0x20, 0x21, 0x22, 0x23, 0x24 -> Kind.BAR;
            case 0x12 -> Kind.STATUS;
            case 0x13, 0x14, 0x15, SYMBOL_MAPPING, 0x17, 0x18 -> Kind.OTHER;
            default -> throw damage("its type " + type + " is not defined in DBN 1 to 3");
        };
    }

    private void require(String field, char value, String allowed) throws IOException {
        if (allowed.indexOf(value) < 0) {
            throw damage(
                    "the " + field + " must be one of the letters " + allowed + ", but has the code " + (int) value);
        }
    }

    private IOException damage(String reason) {
        return new IOException("record " + number + ": " + reason);
    }

    private int type() {
        return current.get(1) & 0xff;
    }

    /** The place of the record in the file, from 1. */
    public long number() {
        return number;
    }

    public Kind kind() {
        return kind;
    }

    /** The number that Databento has for the instrument on that day. */
    public long instrument() {
        return Integer.toUnsignedLong(current.getInt(4));
    }

    /** The symbol of the instrument on the day of the record, or its number if the file has none. */
    public String symbol() {
        return metadata.symbol(instrument(), receiveTime());
    }

    /** The time of the venue in nanoseconds since 1970, or {@link #NO_TIME}. A snapshot has those of old orders. */
    public long eventTime() {
        return current.getLong(8);
    }

    /** The time of Databento, by which a file is sorted. It is the event time of records that have no other. */
    public long receiveTime() {
        return switch (kind) {
            case BAR, OTHER -> eventTime();
            case STATUS -> current.getLong(16);
            case ORDER -> current.getLong(40);
            case TRADE, BEST_LEVEL, TEN_LEVELS, SAMPLE -> current.getLong(32);
        };
    }

    /** The code of Databento's {@code StatusAction} in a {@link Kind#STATUS}. */
    public int statusAction() {
        return Short.toUnsignedInt(current.getShort(24));
    }

    /** Whether a {@link Kind#STATUS} says that the instrument trades: Y, N, or ~ if that is unknown. */
    public char isTrading() {
        return (char) (current.get(30) & 0xff);
    }

    /** The id of an {@link Kind#ORDER}. */
    public long orderId() {
        return current.getLong(16);
    }

    /** The price of an order, event or trade, or {@link #NO_PRICE}. */
    public long price() {
        return current.getLong(kind == Kind.ORDER ? 24 : 16);
    }

    /** The size of an order, event or trade. */
    public long size() {
        return Integer.toUnsignedLong(current.getInt(kind == Kind.ORDER ? 32 : 24));
    }

    /**
     * A adds an order, C cancels a part or all of it, M modifies it, and R clears the book. T is a trade, F the fill of
     * a resting order, and N nothing. These three leave the book as it is.
     */
    public char action() {
        return (char) (current.get(kind == Kind.ORDER ? 38 : 28) & 0xff);
    }

    /** B for a buyer, A for a seller, N if it is unknown. A trade has the side of its aggressor. */
    public char side() {
        return (char) (current.get(kind == Kind.ORDER ? 39 : 29) & 0xff);
    }

    /** The bits {@link #LAST}, {@link #TOP_OF_BOOK}, {@link #SNAPSHOT} and {@link #LEVEL}, among others. */
    public int flags() {
        return current.get(kind == Kind.ORDER ? 36 : 30) & 0xff;
    }

    /** How many levels of the book the record has. */
    public int levels() {
        return kind == Kind.TEN_LEVELS ? 10 : kind == Kind.BEST_LEVEL || kind == Kind.SAMPLE ? 1 : 0;
    }

    /** The price of a level of the bids, of which 0 is the best, or {@link #NO_PRICE}. */
    public long bidPrice(int level) {
        return current.getLong(LEVELS + level * LEVEL_BYTES);
    }

    /** The price of a level of the asks, or {@link #NO_PRICE}. */
    public long askPrice(int level) {
        return current.getLong(LEVELS + level * LEVEL_BYTES + 8);
    }

    /** The size of a level of the bids. */
    public long bidSize(int level) {
        return Integer.toUnsignedLong(current.getInt(LEVELS + level * LEVEL_BYTES + 16));
    }

    /** The size of a level of the asks. */
    public long askSize(int level) {
        return Integer.toUnsignedLong(current.getInt(LEVELS + level * LEVEL_BYTES + 20));
    }

    /** Open, high, low, close and volume of a {@link Kind#BAR}, as fields 0 to 4. */
    long ofBar(int field) {
        return current.getLong(HEADER_BYTES + field * Long.BYTES);
    }

    @Override
    public void close() throws IOException {
        input.close();
    }

    /** The version, the dataset and the schema. */
    @Override
    public String toString() {
        return metadata.toString();
    }
}
