package dev.bourse.simulation.backtest;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The market of files with bars, trades and quotes. The caller passes them on in the order of time, and own orders
 * trade with them in the core of the exchange. A command reaches the market after all ticks up to its time plus the
 * latency, so it never trades at a price that was gone by then.
 *
 * <p>Times are milliseconds since 1970, and prices and sizes are in the units of their {@link Instrument}. Used by one
 * thread.
 */
public final class FileMarket {
    /** The volume of a bar whose row has none. */
    public static final long NO_VOLUME = -1;

    private static final long MICROS = 1_000;
    private static final int MAX_INSTRUMENTS = 65_000;

    private final SimulatedExchange exchange;
    private final Broker broker;
    private final TradingAccount account;
    private final List<FileVenue> venues = new ArrayList<>();
    private final List<Opening> openings = new ArrayList<>();
    private final List<Closing> closings = new ArrayList<>();
    private long now = Long.MIN_VALUE;

    private record Opening(FileVenue venue, long end, long price, long volume) {}

    private record Closing(FileVenue venue, ClosedBar bar) {
        long firstExtreme() {
            return bar.close() >= bar.open() ? bar.low() : bar.high();
        }

        long secondExtreme() {
            return bar.close() >= bar.open() ? bar.high() : bar.low();
        }
    }

    /** The account that places the recorded offers. It acts only when it is given a tick. */
    private static final class RecordedOffers extends OrderFlow {
        private final List<FlowInstrument> instruments = new ArrayList<>();

        @Override
        public List<FlowInstrument> instruments() {
            return instruments;
        }

        @Override
        public int accounts() {
            return 1;
        }

        @Override
        public void join(FlowStart start) {
            // The books stay empty until there is an own order.
        }

        @Override
        public long nextTime() {
            return NEVER;
        }

        @Override
        public void act(long time, FlowCommands commands) {
            throw new IllegalStateException("nothing is due");
        }
    }

    /**
     * A market before its first tick.
     *
     * @throws IllegalArgumentException if there are more instruments than the core can list
     */
    public FileMarket(List<RecordedInstrument> instruments, BacktestTerms terms, BacktestListener listener) {
        if (instruments.size() > MAX_INSTRUMENTS) {
            throw new IllegalArgumentException(
                    "a market must have at most " + MAX_INSTRUMENTS + " instruments, but has " + instruments.size());
        }
        RecordedOffers offers = new RecordedOffers();
        List<FileBook.Grid> grids = new ArrayList<>();
        for (RecordedInstrument each : instruments) {
            grids.add(FileBook.Grid.of(each, spendable(terms, each.instrument().symbol())));
            offers.instruments.add(grids.getLast().listed(each));
        }
        long start = instruments.stream()
                .mapToLong(RecordedInstrument::firstTime)
                .min()
                .orElse(0);
        exchange = new SimulatedExchange(offers, TradingCalendar.of(TradingCalendar.CONTINUOUS), start * MICROS, 0);
        broker = new Broker(exchange, terms, listener, id -> venues.get(id - 1));
        account = broker.account();
        exchange.observe(broker.orders());
        for (FileBook.Grid grid : grids) {
            FileBook book = new FileBook(exchange, venues.size() + 1, grid.offset());
            venues.add(new FileVenue(instruments.get(venues.size()), grid, book, broker, terms.calendar()));
        }
    }

    /** The most that the cash can buy with its leverage, as a sum of price times quantity. */
    private static double spendable(BacktestTerms terms, String symbol) {
        ContractTerms contract = terms.contract(symbol);
        double rate = contract.rate() instanceof ContractTerms.FixedRate(BigDecimal fixed) ? fixed.doubleValue() : 1;
        return terms.cash().multiply(contract.leverage()).doubleValue()
                / (contract.multiplier().doubleValue() * rate);
    }

    /** The broker through which a strategy trades in this market. */
    public Broker broker() {
        return broker;
    }

    /**
     * Applies the next tick. Cancelled trades, and trades that do not set the last price, have no effect.
     *
     * @param flags see {@link TickFlags}
     * @throws IllegalArgumentException if the tick is older than the one before
     */
    public void tick(Instrument instrument, long time, long price, long size, int flags) {
        advance(time);
        int id = broker.instrumentId(instrument.symbol());
        FileVenue venue = venues.get(id - 1);
        if (TickFlags.isQuote(flags)) {
            account.advance(time);
            venue.payDividends(time);
            venue.quote(time, price, size, flags);
        } else if (TickFlags.kind(flags) == TickFlags.SPLIT) {
            venue.resume();
            venue.split(price, size);
            broker.split(id, BigDecimal.valueOf(price), BigDecimal.valueOf(size));
        } else if (TickFlags.isTrade(flags) && TickFlags.setsLast(flags) && venue.isPrice(price)) {
            account.advance(time);
            venue.payDividends(time);
            venue.mark(price);
            account.measure();
            venue.trade(time, price, size);
        }
    }

    /** Sets the last price of an instrument after the last tick, such as the mid if it has no trades. */
    public void mark(Instrument instrument, BigDecimal price) {
        venue(instrument).mid(price);
    }

    /**
     * Opens a bar. It takes effect at the next event, together with the bars of other instruments.
     *
     * @param end the first moment after the bar
     * @param volume that of the whole bar, or {@link #NO_VOLUME}
     */
    public void barOpens(Instrument instrument, long time, long end, long open, long volume) {
        if (time != now) {
            advance(time);
        }
        openings.add(new Opening(venue(instrument), end, open, volume));
    }

    /** Closes a bar at its last moment. It takes effect like {@link #barOpens}. */
    public void barCloses(Instrument instrument, long time, ClosedBar bar) {
        if (time != now) {
            advance(time);
        }
        closings.add(new Closing(venue(instrument), bar));
    }

    /**
     * Lets the bars of the present moment take effect, and moves the clock.
     *
     * @throws IllegalArgumentException if the time is before the present
     */
    public void advance(long time) {
        if (time < now) {
            throw new IllegalArgumentException("time must be " + now + " or later, but is '" + time + "'");
        }
        if (!openings.isEmpty()) {
            openBars();
        }
        if (!closings.isEmpty()) {
            closeBars();
        }
        if (time > now) {
            broker.runUntil(time * MICROS - 1);
            exchange.runUntil(time * MICROS);
            now = time;
        }
    }

    /** Ends the backtest. Positions stay open and count at their last prices. */
    public BacktestResult finish() {
        advance(now);
        return broker.finish();
    }

    private FileVenue venue(Instrument instrument) {
        return venues.get(broker.instrumentId(instrument.symbol()) - 1);
    }

    /** Orders that reduce positions go first, so that the freed credit is available to the other orders. */
    private void openBars() {
        openings.sort(Comparator.comparing(
                opening -> opening.venue().holding().instrument().symbol()));
        for (Opening opening : openings) {
            account.advanceToBar(now, opening.end() - 1);
            opening.venue().payDividends(opening.end() - 1);
            opening.venue().expectBar(now, opening.end());
        }
        broker.arriveBefore(id -> venues.get(id - 1).barClose());
        openings.forEach(opening -> opening.venue().resume());
        openings.forEach(opening -> opening.venue().mark(opening.price()));
        account.measure();
        List<Opening> growing = new ArrayList<>();
        for (Opening opening : openings) {
            if (opening.venue().hasOrders() && !opening.venue().reduces()) {
                growing.add(opening);
            } else {
                opening.venue().openBar(opening.price(), opening.volume());
            }
        }
        growing.forEach(opening -> opening.venue().openBar(opening.price(), opening.volume()));
        openings.clear();
    }

    /** The prices of all instruments move together, so that a hedge shows no drawdown that it did not have. */
    private void closeBars() {
        account.advance(now);
        List<Closing> held = new ArrayList<>();
        for (Closing closing : closings) {
            if (closing.venue().hasOrders()) {
                closing.venue().walk(closing.bar());
            } else if (closing.venue().holding().position().signum() != 0) {
                held.add(closing);
            }
        }
        markAll(held, Closing::firstExtreme);
        markAll(held, Closing::secondExtreme);
        closings.forEach(closing -> closing.venue().closeBar(closing.bar().close()));
        account.measure();
        closings.clear();
    }

    private void markAll(List<Closing> bars, ToLongFunction<Closing> price) {
        bars.forEach(closing -> closing.venue().mark(price.applyAsLong(closing)));
        account.measure();
    }
}
