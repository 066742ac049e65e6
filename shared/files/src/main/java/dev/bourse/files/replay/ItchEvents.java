package dev.bourse.files.replay;

import dev.bourse.files.format.ItchMessage;
import dev.bourse.files.replay.ShadowBook.Order;
import dev.bourse.market.replay.BookEvent.Status;
import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies one day of NASDAQ TotalView-ITCH 5.0 to the books. */
final class ItchEvents {
    private final ShadowMarket market;
    private final long midnight;
    private final byte[] bytes = new byte[ItchMessage.MAX_BYTES];
    private final ItchMessage message = new ItchMessage().wrap(bytes, 0);

    /** Most messages name only the reference of an order, and the locate code of its stock. */
    private final Map<Long, ShadowBook> books = new HashMap<>();

    private final BitSet chosenLocates = new BitSet();
    private final Set<ShadowBook> begun = new HashSet<>();

    /** The last trading action of each stock. It applies during system hours, unless there is an operational halt. */
    private final Map<String, Status> actions = new HashMap<>();

    private final Set<String> operationalHalts = new HashSet<>();
    private boolean closed;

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
            throw new IOException("message " + number + ": the file is damaged or truncated", broken);
        }
    }

    private boolean next(InputStream input) throws IOException {
        int head = input.readNBytes(bytes, 0, ItchMessage.HEAD_BYTES);
        // A length of 0 without a message ends a session.
        if (head == 0 || (head == ItchMessage.PREFIX_BYTES && bytes[0] == 0 && bytes[1] == 0)) {
            return false;
        }
        if (head < ItchMessage.HEAD_BYTES) {
            throw new EOFException();
        }
        char type = message.type();
        int length = ItchMessage.lengthOf(type);
        if (length == 0) {
            throw new IllegalArgumentException(
                    "its type has the code " + (int) type + ", which ITCH 5.0 does not define");
        }
        if (!message.isValid()) {
            throw new IllegalArgumentException(
                    "it has " + message.length() + " bytes, but its type " + type + " has " + length);
        }
        if (input.readNBytes(bytes, head, length - 1) < length - 1) {
            throw new EOFException();
        }
        return true;
    }

    private void apply() {
        switch (message.type()) {
            case 'A', 'F' -> add();
            case 'E', 'C', 'X', 'D', 'U' -> {
                if (chosenLocates.get(message.locate())) {
                    change();
                }
            }
            case 'P' -> {
                if (market.wants(message.stock())) {
                    market.omit(Omission.HIDDEN_TRADE);
                }
            }
            case 'Q' -> {
                if (message.shares() != 0 && market.wants(message.stock())) {
                    market.omit(Omission.AUCTION_TRADE);
                }
            }
            case 'S' -> applySystemEvent();
            case 'H', 'h' -> {
                if (market.wants(message.stock())) {
                    applyHalt(message.stock());
                }
            }
            default -> {
                // The other messages do not change the book.
            }
        }
    }

    /** Nasdaq matches from the start of system hours (S) to their end (E), and not only in market hours. */
    private void applySystemEvent() {
        if ("OSEC".indexOf(message.code()) >= 0) {
            closed = message.code() != 'S';
            actions.keySet().forEach(this::tellStatus);
        }
    }

    /**
     * A stock is halted (H), trades (T), or takes orders for its reopening in a pause (P) or a quotation period (Q).
     */
    private void applyHalt(String symbol) {
        char code = message.code();
        if (message.type() == 'H') {
            actions.put(symbol, code == 'T' ? Status.CONTINUOUS : code == 'H' ? Status.HALTED : Status.PRE_OPEN);
        } else if (message.isOfNasdaq() && code == 'H') {
            operationalHalts.add(symbol);
        } else if (message.isOfNasdaq()) {
            operationalHalts.remove(symbol);
        }
        tellStatus(symbol);
    }

    private void tellStatus(String symbol) {
        Status own = actions.computeIfAbsent(symbol, _ -> Status.CONTINUOUS);
        Status open = operationalHalts.contains(symbol) ? Status.HALTED : own;
        market.statuses.tell(symbol, time(), closed ? Status.CLOSED : open);
    }

    private void add() {
        String symbol = message.stock();
        if (!market.wants(symbol)) {
            return;
        }
        char side = message.side();
        if (side != 'B' && side != 'S') {
            throw new IllegalArgumentException("the side must be B or S, but has the code " + (int) side);
        }
        market.at(time(), 0);
        chosenLocates.set(message.locate());
        ShadowBook book = market.book(symbol, ShadowMarket.Notation.US_STOCK);
        if (begun.add(book)) {
            book.clear();
            tellStatus(symbol);
        }
        book.add(message.reference(), side == 'B', message.price(), message.shares());
        books.put(message.reference(), book);
    }

    private void change() {
        long reference = message.reference();
        ShadowBook book = books.get(reference);
        Order order = book == null ? null : book.find(reference);
        if (message.type() == 'E') {
            market.countVenueTrade();
        }
        if (book == null || order == null) {
            market.omit(Omission.UNKNOWN_ORDER);
            return;
        }
        market.at(time(), 0);
        switch (message.type()) {
            case 'E' -> execute(book, order);
            case 'C' -> executeAtPrice(book, order);
            case 'X' -> book.reduce(order, message.shares());
            case 'D' -> book.reduce(order, order.size);
            default -> {
                book.replace(order, message.newReference(), message.price(), message.shares());
                books.put(message.newReference(), book);
            }
        }
        if (book.find(reference) == null) {
            books.remove(reference);
        }
    }

    private void executeAtPrice(ShadowBook book, Order order) {
        if (message.isPrintable() && message.price() == order.price) {
            market.countVenueTrade();
            execute(book, order);
        } else {
            market.omit(Omission.AUCTION_TRADE);
            book.reduce(order, message.shares());
        }
    }

    private void execute(ShadowBook book, Order order) {
        book.execute(List.of(new ShadowBook.Execution(order, message.shares())), true);
    }

    private long time() {
        if (!message.hasValidTime()) {
            throw new IllegalArgumentException(
                    "the time must be within one day, but is " + message.nanoOfDay() + " ns");
        }
        return midnight + message.nanoOfDay() / 1_000;
    }
}
