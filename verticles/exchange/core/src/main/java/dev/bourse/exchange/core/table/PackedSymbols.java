package dev.bourse.exchange.core.table;

import dev.bourse.exchange.protocol.AddAssetDecoder;
import dev.bourse.market.csv.Csv;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/** Converts symbols. A symbol has up to 16 characters, which the tables keep in two longs. */
public final class PackedSymbols {
    private PackedSymbols() {}

    /**
     * Returns whether a symbol has one or more printable characters, followed by zeros, and is not a spreadsheet
     * formula.
     */
    public static boolean isSymbol(DirectBuffer buffer, int at) {
        int length = 0;
        while (length < AddAssetDecoder.symbolLength() && buffer.getByte(at + length) != 0) {
            byte character = buffer.getByte(at + length++);
            if (character <= ' ' || character > '~') {
                return false;
            }
        }
        for (int i = length; i < AddAssetDecoder.symbolLength(); i++) {
            if (buffer.getByte(at + i) != 0) {
                return false;
            }
        }
        return length > 0 && !Csv.startsFormula(buffer.getByte(at));
    }

    /** Returns eight characters of a symbol in a command. */
    public static long part(DirectBuffer buffer, int at) {
        return buffer.getLong(at, AddAssetDecoder.BYTE_ORDER);
    }

    /** Returns the first or the second eight characters of a symbol, with the first one in the lowest byte. */
    public static long part(String symbol, int part) {
        long characters = 0;
        for (int i = part * Long.BYTES; i < Math.min(symbol.length(), (part + 1) * Long.BYTES); i++) {
            characters |= (long) symbol.charAt(i) << (Byte.SIZE * (i % Long.BYTES));
        }
        return characters;
    }

    /** Returns the characters of a symbol. */
    public static String text(long first, long last) {
        byte[] bytes = new byte[2 * Long.BYTES];
        int length = 0;
        for (int i = 0; i < bytes.length; i++) {
            byte character = (byte) ((i < Long.BYTES ? first : last) >>> (Byte.SIZE * (i % Long.BYTES)));
            if (character != 0) {
                bytes[length++] = character;
            }
        }
        return new String(bytes, 0, length, StandardCharsets.US_ASCII);
    }
}
