package dev.bourse.files.replay;

import dev.bourse.files.format.ItchMessages;
import dev.bourse.files.replay.ShadowBook.Order;
import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Reads one day of NASDAQ TotalView-ITCH 5.0, in which each message follows its length in two bytes. */
final class ItchEvents {
    private static final long DAY_NANOS = 86_400_000_000_000L;

    private final ShadowMarket market;
    private final long midnight;
    private final ByteBuffer message = ByteBuffer.allocate(1 << 16);

    /** Most messages name only the reference of an order, and the locate code of its stock. */
    private final Map<Long, ShadowBook> books = new HashMap<>();

    private final BitSet chosenLocates = new BitSet();
    private final Set<ShadowBook> begun = new HashSet<>();

    ItchEvents(ShadowMarket market, long midnight) {
        this.market = market;
        this.midnight = midnight;
    }

    void read(InputStream content) throws IOException {
        InputStream input = new BufferedInputStream(content, 1 << 16);
        long number = 1;
        try {
            for (; next(input); number++) {
                apply();
            }
        } catch (IllegalArgumentException | BoundedInput.TooLargeException damaged) {
            throw new IOException("message " + number + ": " + damaged.getMessage(), damaged);
        } catch (IOException broken) {
            throw new IOException("message " + number + ": the file is damaged or cut off", broken);
        }
    }

    private boolean next(InputStream input) throws IOException {
        byte[] bytes = message.array();
        int begin = input.readNBytes(bytes, 0, 3);
        // A length of 0 without a message ends a session.
        if (begin == 0 || (begin == 2 && message.getShort(0) == 0)) {
            return false;
        }
        if (begin < 3) {
            throw new EOFException();
        }
        int framed = Short.toUnsignedInt(message.getShort(0));
        bytes[0] = bytes[2];
        int length = ItchMessages.length(bytes[0]);
        if (length == 0) {
            throw new IllegalArgumentException("its type has the code " + (bytes[0] & 0xff) + ", which ITCH 5.0 lacks");
        }
        if (framed != 0 && framed != length) {
            throw new IllegalArgumentException(
                    "it has " + framed + " bytes, but its type " + (char) bytes[0] + " has " + length);
        }
        if (input.readNBytes(bytes, 1, length - 1) < length - 1) {
            throw new EOFException();
        }
        return true;
    }

    private void apply() {
        switch (message.get(0)) {
            case 'A', 'F' -> add();
            case 'E', 'C', 'X', 'D', 'U' -> {
                if (chosenLocates.get(locate())) {
                    change();
                }
            }
            case 'P' -> {
                if (market.wants(stock(24))) {
                    market.omit(Omission.HIDDEN_TRADE);
                }
            }
            case 'Q' -> {
                if (message.getLong(11) != 0 && market.wants(stock(19))) {
                    market.omit(Omission.AUCTION_TRADE);
                }
            }
            default -> {
                // The other messages do not change the book.
            }
        }
    }

    private void add() {
        String symbol = stock(24);
        if (!market.wants(symbol)) {
            return;
        }
        byte side = message.get(19);
        if (side != 'B' && side != 'S') {
            throw new IllegalArgumentException("the side must be B or S, but has the code " + (side & 0xff));
        }
        setTime();
        chosenLocates.set(locate());
        ShadowBook book = market.book(symbol, ShadowMarket.Notation.US_STOCK);
        if (begun.add(book)) {
            book.clear();
        }
        book.add(message.getLong(11), side == 'B', unsigned(32), unsigned(20));
        books.put(message.getLong(11), book);
    }

    private void change() {
        long reference = message.getLong(11);
        ShadowBook book = books.get(reference);
        Order order = book == null ? null : book.find(reference);
        if (book == null || order == null) {
            market.omit(Omission.UNKNOWN_ORDER);
            return;
        }
        setTime();
        switch (message.get(0)) {
            case 'E' -> book.execute(order, unsigned(19));
            case 'C' -> executeAtPrice(book, order);
            case 'X' -> book.reduce(order, unsigned(19));
            case 'D' -> book.reduce(order, order.size);
            default -> {
                book.replace(order, message.getLong(19), unsigned(31), unsigned(27));
                books.put(message.getLong(19), book);
            }
        }
        if (book.find(reference) == null) {
            books.remove(reference);
        }
    }

    private void executeAtPrice(ShadowBook book, Order order) {
        if (message.get(31) == 'Y' && unsigned(32) == order.price) {
            book.execute(order, unsigned(19));
        } else {
            market.omit(Omission.AUCTION_TRADE);
            book.reduce(order, unsigned(19));
        }
    }

    private void setTime() {
        long nanos = message.getLong(3) & 0xffff_ffff_ffffL;
        if (nanos >= DAY_NANOS) {
            throw new IllegalArgumentException("the time must be within one day, but is " + nanos + " ns");
        }
        market.at(midnight + nanos / 1_000, 0);
    }

    private int locate() {
        return Short.toUnsignedInt(message.getShort(1));
    }

    private long unsigned(int at) {
        return Integer.toUnsignedLong(message.getInt(at));
    }

    private String stock(int at) {
        return new String(message.array(), at, 8, StandardCharsets.ISO_8859_1).stripTrailing();
    }
}
