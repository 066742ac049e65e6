package dev.bourse.web.view;

import dev.bourse.market.message.StateField;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Writes JSON as ASCII into a buffer that is reused, and adds the commas. */
final class JsonWriter {
    private final byte[] digits = new byte[19];
    private byte[] bytes = new byte[16 * 1024];
    private int length;
    private boolean comma;

    JsonWriter clear() {
        length = 0;
        comma = false;
        return this;
    }

    /** The buffer, of which {@link #length} bytes are used. */
    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    byte[] copy() {
        return Arrays.copyOf(bytes, length);
    }

    JsonWriter begin(char bracket) {
        separate().append(bracket);
        comma = false;
        return this;
    }

    JsonWriter end(char bracket) {
        comma = true;
        return append(bracket);
    }

    /** Writes the name of a field, which must not contain characters that need escaping. */
    JsonWriter field(String name) {
        separate().append('"').append(name).append('"').append(':');
        comma = false;
        return this;
    }

    /** Writes a value or fields that are JSON already. */
    JsonWriter encoded(byte[] json) {
        return encoded(json, json.length);
    }

    /** The same for the first bytes of an array. */
    JsonWriter encoded(byte[] json, int count) {
        separate().reserve(count);
        System.arraycopy(json, 0, bytes, length, count);
        length += count;
        return this;
    }

    /** Writes a decimal number, or null. */
    JsonWriter number(@Nullable BigDecimal value) {
        return separate().append(value == null ? "null" : value.toPlainString());
    }

    /** Writes a number, or null for {@link StateField#ABSENT}. Only negative numbers allocate memory. */
    JsonWriter number(long value) {
        separate();
        if (value < 0) {
            return append(value == StateField.ABSENT ? "null" : Long.toString(value));
        }
        int first = digits.length;
        long rest = value;
        do {
            digits[--first] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
        reserve(digits.length);
        System.arraycopy(digits, first, bytes, length, digits.length - first);
        length += digits.length - first;
        return this;
    }

    JsonWriter bool(boolean value) {
        return separate().append(String.valueOf(value));
    }

    JsonWriter string(@Nullable String value) {
        separate();
        if (value == null) {
            return append("null");
        }
        append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '"' || c == '\\') {
                append('\\').append(c);
            } else if (c < ' ' || c > '~') {
                append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                append(c);
            }
        }
        return append('"');
    }

    private JsonWriter separate() {
        if (comma) {
            append(',');
        }
        comma = true;
        return this;
    }

    private JsonWriter append(char ascii) {
        reserve(1);
        bytes[length++] = (byte) ascii;
        return this;
    }

    private JsonWriter append(String ascii) {
        reserve(ascii.length());
        for (int i = 0; i < ascii.length(); i++) {
            bytes[length + i] = (byte) ascii.charAt(i);
        }
        length += ascii.length();
        return this;
    }

    private void reserve(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (length + more));
        }
    }
}
