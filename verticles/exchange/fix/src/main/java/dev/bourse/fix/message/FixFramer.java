package dev.bourse.fix.message;

import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream of text into messages. It skips garbled messages, as FIX demands, and leaves the checksum to the
 * parser. Not thread-safe.
 */
public final class FixFramer {
    /** Maximum of BodyLength. */
    public static final int MAX_BODY = 16_384;

    private static final String START = "8=FIX";
    private static final String CHECKSUM = "\00110=";
    private static final int MAX_PREFIX = "8=FIXT.1.1|9=0000000000|".length();
    private static final int INCOMPLETE = 0;
    private static final int GARBLED = -1;

    private final int maxBody;
    private String text = "";
    private int at;

    /** For the messages of a client. */
    public FixFramer() {
        this(MAX_BODY);
    }

    /** @param maxBody a message with a larger BodyLength counts as garbled */
    public FixFramer(int maxBody) {
        this.maxBody = maxBody;
    }

    /** Adds text, with one character for each byte. */
    public void add(String more) {
        text = at == text.length() ? more : text.substring(at) + more;
        at = 0;
    }

    /** The next message, or null if it is not complete yet. */
    public @Nullable String next() {
        for (int start = text.indexOf(START, at); start >= 0; start = text.indexOf(START, start + 1)) {
            int end = endOf(start);
            if (end != GARBLED) {
                at = end == INCOMPLETE ? start : end;
                return end == INCOMPLETE ? null : text.substring(start, end);
            }
        }
        at = Math.max(at, text.length() - START.length());
        return null;
    }

    private int endOf(int start) {
        int limit = start + MAX_PREFIX;
        if (text.length() < limit) {
            return INCOMPLETE;
        }
        int field = text.indexOf(FixBody.SEPARATOR, start, limit) + 1;
        if (field == 0 || !text.startsWith("9=", field)) {
            return GARBLED;
        }
        int index = field + 2;
        int length = 0;
        while (index < limit && length <= maxBody && Character.isDigit(text.charAt(index))) {
            length = 10 * length + text.charAt(index++) - '0';
        }
        if (index >= limit || length > maxBody || text.charAt(index) != FixBody.SEPARATOR) {
            return GARBLED;
        }
        int end = index + 1 + length + FixFrames.TRAILER_LENGTH;
        if (text.length() < end) {
            return INCOMPLETE;
        }
        return text.startsWith(CHECKSUM, index + length) && text.charAt(end - 1) == FixBody.SEPARATOR ? end : GARBLED;
    }
}
