package dev.bourse.files.replay;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.replay.BookEvent;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The books of a recording while its files are read. Like the books, it throws {@link IllegalArgumentException} for
 * impossible data, and the reader adds the position in the file.
 */
final class ShadowMarket {
    /** This many resting orders take about 300 MB here, and twice that in a replay. */
    static final int MAX_ORDERS = 1_000_000;

    static final int MAX_INSTRUMENTS = 500;

    private static final int NAMED_SYMBOLS = 20;
    private static final long YEAR_2200 = 7_258_118_400_000_000L;

    final VenueStatuses statuses = new VenueStatuses();

    private final Set<String> chosen;
    private final Consumer<BookEvent> events;
    private final Map<String, ShadowBook> books = new LinkedHashMap<>();
    private final SortedSet<String> passedOver = new TreeSet<>();
    private final Map<Omission, Long> omissions = new EnumMap<>(Omission.class);
    private long time;
    private long lastId;
    private int open;
    private long venueTrades;

    /**
     * How a format writes an instrument.
     *
     * @param coarsestTick the tick size is this value or a divisor of it, in units of the last decimal
     */
    record Notation(String currency, int priceDecimals, int sizeDecimals, long coarsestTick) {
        /** Four decimals, and a tick of a cent or less. */
        static final Notation US_STOCK = new Notation("USD", 4, 0, 100);
    }

    /** @param chosen the symbols to read, or none for all */
    ShadowMarket(Set<String> chosen, Consumer<BookEvent> events) {
        this.chosen = chosen;
        this.events = events;
    }

    boolean wants(String symbol) {
        boolean wanted = chosen.isEmpty() || chosen.contains(symbol);
        if (!wanted && passedOver.size() < NAMED_SYMBOLS) {
            passedOver.add(symbol);
        }
        return wanted;
    }

    ShadowBook book(String symbol, Notation notation) {
        ShadowBook book = books.get(symbol);
        if (book == null) {
            if (!Instrument.isSymbol(symbol)) {
                throw new IllegalArgumentException(
                        "the symbol must be %s, but is '%.70s'".formatted(Instrument.SYMBOL_FORM, symbol));
            }
            if (books.size() == MAX_INSTRUMENTS) {
                throw new IllegalArgumentException(
                        "the recording has more than " + MAX_INSTRUMENTS + " instruments. Choose some with --symbols");
            }
            book = new ShadowBook(this, books.size(), symbol, notation);
            books.put(symbol, book);
        } else if (!book.notation.equals(notation)) {
            throw new IllegalArgumentException("an earlier file contains " + symbol + " in a different format");
        }
        return book;
    }

    List<ShadowBook> books() {
        return List.copyOf(books.values());
    }

    /** Some of the symbols that were not chosen. */
    SortedSet<String> passedOver() {
        return passedOver;
    }

    /** The next file may begin at any time. */
    void beginFile() {
        time = 0;
    }

    /** Sets the time of the next events. If it goes back by no more than the tolerance, the current time is kept. */
    void at(long micros, long tolerance) {
        if (micros < 0 || micros >= YEAR_2200) {
            throw new IllegalArgumentException("the time is not in the years 1970 to 2199");
        }
        if (micros < time - tolerance) {
            throw new IllegalArgumentException("the time goes backwards from " + text(time) + " to " + text(micros));
        }
        time = Math.max(time, micros);
    }

    static Instant text(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    long time() {
        return time;
    }

    void emit(BookEvent event) {
        events.accept(event);
    }

    /** Counts a new order, and returns its id. */
    long open() {
        if (++open > MAX_ORDERS) {
            throw new IllegalArgumentException("more than " + MAX_ORDERS
                    + " orders are resting at the same time. Choose fewer instruments with --symbols");
        }
        return ++lastId;
    }

    void closed() {
        open--;
    }

    /** Counts a trade that the venue has reported, and that matching should make. */
    void countVenueTrade() {
        venueTrades++;
    }

    long venueTrades() {
        return venueTrades;
    }

    void omit(Omission what) {
        omissions.merge(what, 1L, Long::sum);
    }

    List<String> notes() {
        return omissions.entrySet().stream()
                .map(each -> String.format(Locale.ROOT, "Skipped: %s (%,d).", each.getKey().words, each.getValue()))
                .toList();
    }
}
