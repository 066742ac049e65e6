package dev.bourse.files.format;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Reads NASDAQ TotalView-ITCH 5.0 where it lies in a buffer, one message at a time. The accessors describe the current
 * message, and each names the types that have its field. Used by one thread.
 *
 * <p>A message follows its length in two bytes. Some published samples have 0 there, and the type then defines it.
 */
public final class ItchMessage {
    /** The bytes of the length in front of a message. */
    public static final int PREFIX_BYTES = 2;

    /** The length and the type, which tell where a message ends. */
    public static final int HEAD_BYTES = PREFIX_BYTES + 1;

    /** The most bytes that a message can have, with its length. */
    public static final int MAX_BYTES = PREFIX_BYTES + 0xffff;

    /** The length of each message by its type, 0 for unknown types. */
    private static final int[] LENGTHS = lengths();

    private static final VarHandle SHORT = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long DAY_NANOS = 86_400_000_000_000L;
    private static final int STOCK_BYTES = 8;

    private byte[] bytes = {};
    private int at;

    /** Whether content that begins with these bytes is ITCH, whose first message is a system event. */
    public static boolean begins(byte[] head) {
        ItchMessage first = new ItchMessage().wrap(head, 0);
        return head.length >= HEAD_BYTES && first.type() == 'S' && first.isValid();
    }

    /** The length of a message of this type, 0 if the type is unknown. */
    public static int lengthOf(char type) {
        return type < LENGTHS.length ? LENGTHS[type] : 0;
    }

    /**
     * Moves to the message whose length prefix is at this offset. Its type and length need only {@link #HEAD_BYTES}.
     */
    public ItchMessage wrap(byte[] buffer, int from) {
        this.bytes = buffer;
        this.at = from + PREFIX_BYTES;
        return this;
    }

    public char type() {
        return (char) (bytes[at] & 0xff);
    }

    /** The length without the prefix. It is 0 if neither the prefix nor the type tells it. */
    public int length() {
        int prefix = Short.toUnsignedInt((short) SHORT.get(bytes, at - PREFIX_BYTES));
        return prefix == 0 ? lengthOf(type()) : prefix;
    }

    /** Whether the type is known, and the message has its length. Only then can the other fields be read. */
    public boolean isValid() {
        return length() > 0 && length() == lengthOf(type());
    }

    /** The number of the stock on that day. */
    public int locate() {
        return Short.toUnsignedInt((short) SHORT.get(bytes, at + 1));
    }

    /** Nanoseconds after midnight. */
    public long nanoOfDay() {
        return longAt(3) & 0xffff_ffff_ffffL;
    }

    /** Whether {@link #nanoOfDay} is within one day. */
    public boolean hasValidTime() {
        return nanoOfDay() < DAY_NANOS;
    }

    /** The order that is added (A, F), executed (E, C), reduced (X), deleted (D) or replaced (U). */
    public long reference() {
        return longAt(11);
    }

    /** The order that replaces another (U). */
    public long newReference() {
        return longAt(19);
    }

    /** B if an added order buys, S if it sells (A, F). */
    public char side() {
        return (char) (bytes[at + 19] & 0xff);
    }

    /** The shares of a new order (A, F, U), of a trade (E, C, P, Q), or that are cancelled (X). */
    public long shares() {
        return switch (type()) {
            case 'A', 'F', 'P' -> unsignedAt(20);
            case 'U' -> unsignedAt(27);
            case 'Q' -> longAt(11);
            default -> unsignedAt(19);
        };
    }

    /** The price of a new order (A, F, U) or of a trade (C, P, Q), with four decimals. */
    public long price() {
        return switch (type()) {
            case 'U' -> unsignedAt(31);
            case 'Q' -> unsignedAt(27);
            default -> unsignedAt(32);
        };
    }

    /** Whether an execution with a price (C) counts as a trade. If not, a cross reports it later. */
    public boolean isPrintable() {
        return bytes[at + 31] == 'Y';
    }

    /** The id of a trade (E, C, P, Q) or of the trade that is broken (B), and 0 for other types. */
    public long matchNumber() {
        return switch (type()) {
            case 'B' -> longAt(11);
            case 'E', 'C' -> longAt(23);
            case 'Q' -> longAt(31);
            case 'P' -> longAt(36);
            default -> 0;
        };
    }

    /** The event of the system (S), the trading state of a stock (H), or the action of an operational halt (h). */
    public char code() {
        return (char) (bytes[at + (type() == 'S' ? 11 : type() == 'H' ? 19 : 20)] & 0xff);
    }

    /** Whether an operational halt (h) is that of Nasdaq, and not of BX or PSX. */
    public boolean isOfNasdaq() {
        return bytes[at + 19] == 'Q';
    }

    /** The symbol (A, F, P, Q, H, h). */
    public String stock() {
        return new String(bytes, stockStart(), stockEnd() - stockStart(), StandardCharsets.ISO_8859_1);
    }

    /** The buffer, in which a symbol can be looked up without making a string of it. */
    byte[] buffer() {
        return bytes;
    }

    int stockStart() {
        return switch (type()) {
            case 'H', 'h' -> at + 11;
            case 'Q' -> at + 19;
            default -> at + 24;
        };
    }

    /** A symbol is padded with spaces on the right. */
    int stockEnd() {
        int start = stockStart();
        int end = start + STOCK_BYTES;
        while (end > start && bytes[end - 1] == ' ') {
            end--;
        }
        return end;
    }

    private long longAt(int offset) {
        return (long) LONG.get(bytes, at + offset);
    }

    private long unsignedAt(int offset) {
        return Integer.toUnsignedLong((int) INT.get(bytes, at + offset));
    }

    private static int[] lengths() {
        int[] lengths = new int[128];
        String types = "SRHYLVWKJhAFECXDUPQBINO";
        int[] values = {12, 39, 25, 20, 26, 35, 12, 28, 35, 21, 36, 40, 31, 36, 23, 19, 35, 44, 40, 19, 50, 20, 48};
        for (int index = 0; index < values.length; index++) {
            lengths[types.charAt(index)] = values[index];
        }
        return lengths;
    }
}
