package dev.bourse.fix.message;

import java.time.LocalDate;

/** The fields of a message to send, as text. It costs a fraction of QuickFIX/J's tree of fields. Not thread-safe. */
public final class FixBody {
    /** Ends each field. */
    public static final char SEPARATOR = '\001';

    private static final int USUAL_LENGTH = 224;
    private static final long MILLIS_A_DAY = 86_400_000;

    private final String type;
    final StringBuilder text = new StringBuilder(USUAL_LENGTH);

    /** @param type the MsgType */
    public FixBody(String type) {
        this.type = type;
    }

    public String type() {
        return type;
    }

    /** Adds a field, unless its value is empty. */
    public FixBody put(int tag, String value) {
        if (!value.isEmpty()) {
            text.append(tag).append('=').append(value).append(SEPARATOR);
        }
        return this;
    }

    /** Adds the text of another body. */
    public FixBody putAll(String fields) {
        text.append(fields);
        return this;
    }

    /** Adds a field with a code. */
    public FixBody put(int tag, char value) {
        text.append(tag).append('=').append(value).append(SEPARATOR);
        return this;
    }

    /** Adds a field with a whole number. */
    public FixBody put(int tag, long value) {
        text.append(tag).append('=').append(value).append(SEPARATOR);
        return this;
    }

    /** Adds a field with a time, given in milliseconds since 1970 UTC. */
    public FixBody putTime(int tag, long millis) {
        LocalDate date = LocalDate.ofEpochDay(millis / MILLIS_A_DAY);
        int time = (int) (millis % MILLIS_A_DAY);
        text.append(tag)
                .append('=')
                .append(date.getYear() * 10_000 + date.getMonthValue() * 100 + date.getDayOfMonth());
        twoDigits('-', time / 3_600_000);
        twoDigits(':', time / 60_000 % 60);
        twoDigits(':', time / 1_000 % 60);
        twoDigits('.', time / 10 % 100);
        text.append(time % 10).append(SEPARATOR);
        return this;
    }

    /** Adds a field with a time, given in microseconds since 1970 UTC. */
    public FixBody putMicros(int tag, long micros) {
        putTime(tag, micros / 1_000);
        text.setLength(text.length() - 1);
        text.append(micros / 100 % 10)
                .append(micros / 10 % 10)
                .append(micros % 10)
                .append(SEPARATOR);
        return this;
    }

    private void twoDigits(char before, int value) {
        text.append(before).append((char) ('0' + value / 10)).append((char) ('0' + value % 10));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
