package dev.bourse.sandbox.front;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SendingTime;

/** A whole FIX message as it is on the wire. A changed copy has its own BodyLength and CheckSum. */
record RelayedFixMessage(String text) {
    private static final String SEPARATOR = String.valueOf(FixBody.SEPARATOR);
    private static final int TRAILER_LENGTH = "10=000|".length();
    private static final Pattern AFTER_TRAILER = Pattern.compile("(?<=\00110=\\d{3}\001)");

    /** The messages of a text that {@link #join} has made. */
    static List<RelayedFixMessage> split(String text) {
        return AFTER_TRAILER.splitAsStream(text).map(RelayedFixMessage::new).toList();
    }

    static String join(List<RelayedFixMessage> messages) {
        return messages.stream().map(RelayedFixMessage::text).collect(Collectors.joining());
    }

    /** The first value of a field, empty if there is none. */
    String get(int tag) {
        return FixFrames.field(text, tag);
    }

    /** 0 if the field is missing or no number. */
    int number(int tag) {
        return get(tag).matches("\\d{1,9}") ? Integer.parseInt(get(tag)) : 0;
    }

    boolean isSet(int flag) {
        return get(flag).equals("Y");
    }

    String type() {
        return get(MsgType.FIELD);
    }

    int sequence() {
        return number(MsgSeqNum.FIELD);
    }

    String version() {
        return text.substring("8=".length(), text.indexOf(SEPARATOR));
    }

    /** Changes a field. A new one is added after SendingTime, where the venue's header ends. */
    RelayedFixMessage with(int tag, Object value) {
        if (get(tag).equals(value.toString())) {
            return this;
        }
        int at = text.indexOf(SEPARATOR + tag + "=");
        int end = text.indexOf(SEPARATOR, 1 + (at < 0 ? text.indexOf(SEPARATOR + SendingTime.FIELD + "=") : at));
        String field = value.toString().isEmpty() ? "" : SEPARATOR + tag + "=" + value;
        int start = text.indexOf(SEPARATOR, text.indexOf(SEPARATOR) + 1) + 1;
        String fields =
                text.substring(start, at < 0 ? end : at) + field + text.substring(end, text.length() - TRAILER_LENGTH);
        String framed = "8=" + version() + SEPARATOR + "9=" + fields.length() + SEPARATOR + fields;
        return new RelayedFixMessage(
                framed + String.format(Locale.ROOT, "10=%03d", framed.chars().sum() & 0xFF) + SEPARATOR);
    }
}
