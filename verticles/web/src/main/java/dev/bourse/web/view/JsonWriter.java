package dev.bourse.web.view;

import dev.bourse.shared.message.StateField;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Writes JSON into a buffer that is reused, and adds the commas. */
final class JsonWriter {
    private final StringBuilder text = new StringBuilder(16 * 1024);
    private boolean comma;

    void clear() {
        text.setLength(0);
        comma = false;
    }

    CharSequence text() {
        return text;
    }

    JsonWriter begin(char bracket) {
        separate();
        text.append(bracket);
        comma = false;
        return this;
    }

    JsonWriter end(char bracket) {
        text.append(bracket);
        comma = true;
        return this;
    }

    /** Writes the name of a field, which must not contain characters that need escaping. */
    JsonWriter field(String name) {
        separate();
        text.append('"').append(name).append("\":");
        comma = false;
        return this;
    }

    /** Writes a decimal number, or null. */
    JsonWriter number(@Nullable BigDecimal value) {
        separate();
        text.append(value == null ? "null" : value.toPlainString());
        return this;
    }

    /** Writes a number, or null for {@link StateField#ABSENT}. */
    JsonWriter number(long value) {
        separate();
        if (value == StateField.ABSENT) {
            text.append("null");
        } else {
            text.append(value);
        }
        return this;
    }

    JsonWriter bool(boolean value) {
        separate();
        text.append(value);
        return this;
    }

    JsonWriter string(@Nullable String value) {
        separate();
        if (value == null) {
            text.append("null");
            return this;
        }
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            character(value.charAt(i));
        }
        text.append('"');
        return this;
    }

    private void character(char c) {
        if (c == '"' || c == '\\') {
            text.append('\\').append(c);
        } else if (c < ' ' || c > '~') {
            text.append("\\u").append(Character.forDigit(c >> 12, 16)).append(Character.forDigit((c >> 8) & 15, 16));
            text.append(Character.forDigit((c >> 4) & 15, 16)).append(Character.forDigit(c & 15, 16));
        } else {
            text.append(c);
        }
    }

    private void separate() {
        if (comma) {
            text.append(',');
        }
        comma = true;
    }
}
