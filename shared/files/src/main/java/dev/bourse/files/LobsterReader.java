package dev.bourse.files;

import dev.bourse.files.format.Digits;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message file of LOBSTER, one event at a time, together with its orderbook file, which has the best levels
 * after each event. The accessors describe the current event. Used by one thread.
 */
public final class LobsterReader implements Closeable {
    /** Prices count hundredths of a cent. */
    public static final int PRICE_DECIMALS = 4;

    /** The price of a level that has no orders. */
    public static final long NO_PRICE = Long.MAX_VALUE;

    private static final long EMPTY_LEVEL = 9_999_999_999L;
    private static final long DAY_NANOS = 86_400_000_000_000L;
    private static final int MAX_LINE_BYTES = 1 << 16;
    private static final int LINES_TO_RECOGNISE = 10;
    private static final List<Type> TYPES = List.of(Type.values());
    private static final Pattern MESSAGE =
            Pattern.compile("\\d{1,5}(\\.\\d+)?[,;][1-7][,;]-?\\d+[,;]\\d+[,;]-?\\d+[,;]-?1([,;][A-Za-z]*)?");
    private static final Pattern HEADER =
            Pattern.compile("(?i)\\W*time\\W*[,;][^,;]*type\\W*[,;]\\W*order.?id.*|\\W*(ask|sell).*");
    private static final Pattern NAME = Pattern.compile("(.*_\\d{8}_\\d{8}_)(message|orderbook)(_\\d+\\.[^/]*)");

    private final Lines messages;
    private final @Nullable Lines book;
    private long[] levels = {};
    private long nanoOfDay;
    private Type type = Type.HALT;
    private long orderId;
    private long size;
    private long price;
    private boolean buy;

    /** The events, in the order of their codes from 1. */
    public enum Type {
        /** A new limit order. */
        SUBMIT,
        /** The size is taken off an order. */
        CANCEL,
        /** The rest of an order is deleted. */
        DELETE,
        /** A visible order trades the size. */
        EXECUTE,
        /** A hidden order trades. */
        EXECUTE_HIDDEN,
        /** The trade of an auction. */
        CROSS,
        /** Trading halts if the price is -1, quoting resumes if it is 0, and trading if it is 1. */
        HALT
    }

    private LobsterReader(InputStream messages, @Nullable InputStream book) {
        this.messages = new Lines(messages, "line ");
        this.book = book == null ? null : new Lines(book, "the orderbook file, line ");
    }

    /** Opens a message file, and its orderbook file if there is one. The reader starts before the first event. */
    public static LobsterReader open(SourceFile file) throws IOException {
        Optional<String> book = bookOf(file);
        InputStream messages = file.open();
        try {
            return new LobsterReader(messages, book.isPresent() ? file.openNeighbour(book.get()) : null);
        } catch (IOException unreadable) {
            messages.close();
            throw unreadable;
        }
    }

    /** Whether a text is the beginning of a message file. */
    public static boolean begins(String head) {
        List<String> lines = head.lines()
                .limit(LINES_TO_RECOGNISE)
                .dropWhile(HEADER.asMatchPredicate())
                .toList();
        return 2 * lines.stream().filter(MESSAGE.asMatchPredicate()).count() > lines.size();
    }

    /** The name of the orderbook file beside a message file, if there is one and both are named as LOBSTER does. */
    public static Optional<String> bookOf(SourceFile messages) {
        return renamed(messages.ownName(), "message", "orderbook").filter(messages::hasNeighbour);
    }

    /** The name of the message file that belongs to an orderbook file. */
    public static Optional<String> messagesOf(String bookFile) {
        return renamed(bookFile, "orderbook", "message");
    }

    private static Optional<String> renamed(String file, String from, String to) {
        Matcher name = NAME.matcher(file);
        return name.matches() && name.group(2).equals(from)
                ? Optional.of(name.group(1) + to + name.group(3))
                : Optional.empty();
    }

    /**
     * Moves to the next event. Returns false at the end.
     *
     * @throws IOException with the line and the reason, if a file is damaged
     */
    public boolean next() throws IOException {
        boolean found = messages.next();
        if (book != null && book.next() != found) {
            throw messages.damage("the orderbook file has " + (found ? "fewer" : "more") + " lines than this one");
        }
        if (found) {
            readMessage();
            if (book != null) {
                readLevels(book);
            }
        }
        return found;
    }

    private void readMessage() throws IOException {
        // A seventh value names the participant.
        if (messages.cells != 6 && messages.cells != 7) {
            throw messages.damage("a message must have 6 values, but has " + messages.cells);
        }
        nanoOfDay = messages.nanos();
        type = TYPES.get((int) messages.whole(1, "type", 1, TYPES.size()) - 1);
        orderId = messages.whole(2, "order ID", -1, Long.MAX_VALUE);
        size = messages.whole(3, "size", 0, Integer.MAX_VALUE);
        price = messages.whole(4, "price", type == Type.HALT ? -1 : 0, EMPTY_LEVEL);
        long direction = messages.whole(5, "direction", -1, 1);
        if (direction == 0) {
            throw messages.damage("the direction must be -1 or 1, but is '0'");
        }
        buy = direction > 0;
    }

    private void readLevels(Lines line) throws IOException {
        if (levels.length == 0) {
            levels = new long[Math.max(4, line.cells / 4 * 4)];
        }
        if (line.cells != levels.length) {
            throw line.damage("it must have " + levels.length + " values, but has " + line.cells);
        }
        for (int cell = 0; cell < levels.length; cell += 2) {
            long level = line.whole(cell, "price", -EMPTY_LEVEL, EMPTY_LEVEL);
            boolean empty = Math.abs(level) == EMPTY_LEVEL;
            levels[cell] = empty ? NO_PRICE : level;
            levels[cell + 1] = empty ? 0 : line.whole(cell + 1, "size", 0, Integer.MAX_VALUE);
        }
    }

    /** The line of the event in the message file, from 1. */
    public long line() {
        return messages.text.number();
    }

    /** Nanoseconds after midnight in New York. The name of the file has the date. */
    public long nanoOfDay() {
        return nanoOfDay;
    }

    public Type type() {
        return type;
    }

    public long orderId() {
        return orderId;
    }

    public long size() {
        return size;
    }

    public long price() {
        return price;
    }

    /** Whether the resting order buys. The aggressor of its execution then sells. */
    public boolean isBuy() {
        return buy;
    }

    /** How many levels the orderbook file has for each side, 0 without that file. */
    public int levels() {
        return levels.length / 4;
    }

    /** The price of a level of the asks after the event, of which 0 is the best, or {@link #NO_PRICE}. */
    public long askPrice(int level) {
        return levels[4 * level];
    }

    /** The size of a level of the asks. */
    public long askSize(int level) {
        return levels[4 * level + 1];
    }

    /** The price of a level of the bids, or {@link #NO_PRICE}. */
    public long bidPrice(int level) {
        return levels[4 * level + 2];
    }

    /** The size of a level of the bids. */
    public long bidSize(int level) {
        return levels[4 * level + 3];
    }

    @Override
    public void close() throws IOException {
        try (messages.text) {
            if (book != null) {
                book.text.close();
            }
        }
    }

    /** Lines of numbers between commas or semicolons. Empty lines and a header are passed over. */
    private static final class Lines {
        private final NumberedLines text;
        private byte[] bytes = {};
        private int[] ends = new int[8];
        private int cells;

        Lines(InputStream content, String place) {
            this.text = new NumberedLines(content, MAX_LINE_BYTES, place);
        }

        boolean next() throws IOException {
            String line = text.next();
            if (line != null && text.number() == 1 && HEADER.matcher(line).matches()) {
                line = text.next();
            }
            if (line == null) {
                return false;
            }
            bytes = (line.startsWith("\ufeff") ? line.substring(1) : line).getBytes(StandardCharsets.UTF_8);
            cells = 0;
            for (int at = 0; at <= bytes.length; at++) {
                if (at == bytes.length || bytes[at] == ',' || bytes[at] == ';') {
                    ends = cells < ends.length ? ends : Arrays.copyOf(ends, 2 * cells);
                    ends[cells++] = at;
                }
            }
            return true;
        }

        long whole(int cell, String field, long min, long max) throws IOException {
            long value = Digits.signed(bytes, from(cell), ends[cell], 0);
            if (Digits.isFault(value) || value < min || value > max) {
                throw damage("the " + field + " must be from " + min + " to " + max + ", but is '" + cell(cell) + "'");
            }
            return value;
        }

        /** Some files have the times as floating-point numbers, with more digits than nanoseconds. */
        long nanos() throws IOException {
            long nanos = Digits.decimal(bytes, 0, ends[0], 9);
            if (Digits.isFault(nanos) && cell(0).matches("\\d{1,5}\\.\\d{10,30}")) {
                nanos = new BigDecimal(cell(0))
                        .setScale(9, RoundingMode.HALF_UP)
                        .unscaledValue()
                        .longValue();
            }
            if (nanos < 0 || nanos >= DAY_NANOS) {
                throw damage("the time must be in seconds since midnight, but is '" + cell(0) + "'");
            }
            return nanos;
        }

        private int from(int cell) {
            return cell == 0 ? 0 : ends[cell - 1] + 1;
        }

        private String cell(int cell) {
            return new String(bytes, from(cell), Math.min(40, ends[cell] - from(cell)), StandardCharsets.UTF_8);
        }

        IOException damage(String reason) {
            return new IOException(text.place() + reason);
        }
    }
}
