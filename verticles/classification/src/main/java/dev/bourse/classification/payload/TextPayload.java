package dev.bourse.classification.payload;

import dev.bourse.market.instrument.Instrument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A text payload. Lines of {@code name value} apply to all instruments, and lines of {@code symbol NAME name=value ...}
 * to one. Empty lines and lines that start with # are ignored. The payload is read line by line. Equal settings of
 * different symbols are stored once.
 */
public final class TextPayload {
    private static final int LONGEST_LINE = 4096;

    private final Set<String> known;
    private final Map<String, String> defaults = new LinkedHashMap<>();
    private final SymbolTable symbols = new SymbolTable();
    private final List<Map<String, String>> settings = new ArrayList<>();
    private final Map<String, Integer> settingsByText = new HashMap<>();
    private long line;

    private TextPayload(Set<String> known) {
        this.known = known;
    }

    /**
     * Reads a payload. Allowed names are {@code version} and the known ones.
     *
     * @throws IllegalArgumentException with the line, its fault and what is allowed
     */
    public static TextPayload read(InputStream in, Set<String> known) throws IOException {
        TextPayload payload = new TextPayload(known);
        byte[] buffer = new byte[1 << 16];
        byte[] text = new byte[LONGEST_LINE];
        int length = 0;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            for (int i = 0; i < count; i++) {
                if (buffer[i] == '\n') {
                    payload.line(text, length);
                    length = 0;
                } else if (length == LONGEST_LINE) {
                    throw payload.fault("is longer than the limit of " + LONGEST_LINE + " bytes");
                } else {
                    text[length++] = buffer[i];
                }
            }
        }
        if (length > 0) {
            payload.line(text, length);
        }
        return payload;
    }

    /** The value of a name for all instruments, or {@code fallback}. */
    public String value(String name, String fallback) {
        return defaults.getOrDefault(name, fallback);
    }

    /** The distinct settings of single symbols. */
    public List<Map<String, String>> settings() {
        return settings;
    }

    /** The index into {@link #settings} of a symbol's own settings, or {@link SymbolTable#ABSENT}. */
    public int settingsOf(String symbol) {
        return symbols.find(symbol);
    }

    private void line(byte[] text, int rawLength) {
        line++;
        int length = rawLength > 0 && text[rawLength - 1] == '\r' ? rawLength - 1 : rawLength;
        if (length == 0 || text[0] == '#') {
            return;
        }
        int space = indexOf(text, ' ', 0, length);
        if (space == length) {
            throw fault("has no value, expected 'name value'");
        }
        if (space == 6 && text[0] == 's' && "symbol".equals(string(text, 0, space))) {
            symbol(text, space + 1, length);
            return;
        }
        String name = string(text, 0, space);
        check(name, "version".equals(name));
        if (defaults.put(name, string(text, space + 1, length).strip()) != null) {
            throw fault("sets '" + name + "' more than once");
        }
    }

    private void symbol(byte[] text, int from, int length) {
        // A symbol may have spaces, so it ends at the last one before the first parameter.
        int end = indexOf(text, ' ', from, length);
        int parameter = indexOf(text, '=', end, length);
        for (int at = end; at < parameter && parameter < length; at++) {
            end = text[at] == ' ' && text[at - 1] != ' ' ? at : end;
        }
        if (end == from || end - from > Instrument.LONGEST_SYMBOL || end == length) {
            throw fault("is not 'symbol NAME name=value ...' with a name of 1 to 64 characters");
        }
        String own = string(text, end + 1, length);
        Integer index = settingsByText.get(own);
        if (index == null) {
            index = settings.size();
            settings.add(parse(own));
            settingsByText.put(own, index);
        }
        System.arraycopy(text, from, text, 0, end - from);
        if (!symbols.put(text, end - from, index)) {
            throw fault("lists symbol '" + string(text, 0, end - from) + "' more than once");
        }
    }

    private Map<String, String> parse(String own) {
        Map<String, String> parsed = new HashMap<>();
        for (String setting : own.strip().split(" +")) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw fault("has '" + setting + "', expected name=value");
            }
            String name = setting.substring(0, equals);
            check(name, false);
            parsed.put(name, setting.substring(equals + 1));
        }
        return parsed;
    }

    private void check(String name, boolean alwaysAllowed) {
        if (!alwaysAllowed && !known.contains(name)) {
            throw fault("has unknown parameter '" + name + "', expected one of " + String.join(", ", known));
        }
    }

    private IllegalArgumentException fault(String what) {
        return new IllegalArgumentException("line " + Math.max(1, line) + " " + what);
    }

    private static int indexOf(byte[] text, char wanted, int from, int to) {
        int index = from;
        while (index < to && text[index] != wanted) {
            index++;
        }
        return index;
    }

    private static String string(byte[] text, int from, int to) {
        return new String(text, from, to - from, StandardCharsets.UTF_8);
    }
}
