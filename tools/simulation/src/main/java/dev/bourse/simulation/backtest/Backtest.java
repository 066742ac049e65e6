package dev.bourse.simulation.backtest;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.TickFlags;
import dev.bourse.simulation.backtest.TradingStrategy.Instruction;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Trades signals in a recorded market. The caller passes each tick, and then the signals that it caused. An order
 * reaches the market after all ticks up to the time of its signal plus the latency. So it never trades at a price that
 * was gone by then. Used by one thread.
 */
public final class Backtest {
    /** The volume of a bar whose file has none. */
    public static final long NO_VOLUME = -1;

    private final BacktestTerms terms;
    private final TradingStrategy strategy;
    private final BacktestListener listener;
    private final Performance performance;
    private final Map<String, Listing> listings = new HashMap<>();
    private final Deque<InFlight> inFlight = new ArrayDeque<>();
    private long now = Long.MIN_VALUE;
    private long intervalEnd;
    private long dayEnd;
    private long signals;

    private record InFlight(long arrival, Listing listing, Signal signal, Instruction instruction) {
        /** A target continues in the new shares. Other instructions end with a split. */
        Stream<InFlight> afterSplit(long time, UnaryOperator<BigDecimal> newQuantity) {
            return instruction instanceof TradingStrategy.Target(BigDecimal position)
                    ? Stream.of(new InFlight(
                            Math.max(arrival, time),
                            listing,
                            signal,
                            new TradingStrategy.Target(newQuantity.apply(position))))
                    : Stream.empty();
        }
    }

    /** A bar at its end, in the units of its instrument. The volume can be {@link #NO_VOLUME}. */
    public record ClosedBar(long open, long high, long low, long close, long volume) {}

    /** A backtest before its first tick. */
    public Backtest(BacktestTerms terms, TradingStrategy strategy, BacktestListener listener) {
        this.terms = terms;
        this.strategy = strategy;
        this.listener = listener;
        this.performance = new Performance(terms);
    }

    /**
     * Applies the next tick. Cancelled trades, and trades that do not set the last price, have no effect.
     *
     * @param flags see {@link TickFlags}
     * @throws IllegalArgumentException if the tick is older than the one before
     */
    public void tick(Instrument instrument, long time, long price, long size, int flags) {
        advance(time);
        Listing listing = listings.computeIfAbsent(instrument.symbol(), symbol -> new Listing(instrument));
        if (TickFlags.isQuote(flags)) {
            listing.venue.quote(time, price, size, flags);
        } else if (TickFlags.kind(flags) == TickFlags.SPLIT) {
            listing.split(BigDecimal.valueOf(price), BigDecimal.valueOf(size));
        } else if (TickFlags.isTrade(flags) && TickFlags.setsLast(flags)) {
            listing.mark(BigDecimal.valueOf(price, instrument.priceDecimals()));
            listing.venue.trade(time, price, size);
        }
    }

    /**
     * A bar begins. A bar does not show when its prices traded, so all orders that arrive before its end trade at its
     * open.
     *
     * @param end the first millisecond after the bar
     * @param volume the volume of the whole bar, which bounds the fills, or {@link #NO_VOLUME}
     */
    public void barOpens(Instrument instrument, long time, long end, long open, long volume) {
        advance(time);
        Listing listing = listings.computeIfAbsent(instrument.symbol(), symbol -> new Listing(instrument));
        listing.mark(BigDecimal.valueOf(open, instrument.priceDecimals()));
        List<InFlight> arriving = inFlight.stream()
                .filter(sent -> sent.listing().equals(listing) && sent.arrival() < end)
                .toList();
        inFlight.removeAll(arriving);
        arriving.forEach(listing::execute);
        listing.venue.trade(time, open, Math.max(0, volume));
    }

    /** A bar ends with this millisecond. Its range can fill resting orders, and its close values the position. */
    public void barCloses(Instrument instrument, long time, ClosedBar bar) {
        advance(time);
        Listing listing = listings.computeIfAbsent(instrument.symbol(), symbol -> new Listing(instrument));
        listing.venue.range(time, bar.low(), bar.high(), Math.max(0, bar.volume()));
        listing.mark(BigDecimal.valueOf(bar.close(), instrument.priceDecimals()));
    }

    /**
     * Moves the clock, for signals that follow no tick but the end of a bar.
     *
     * @throws IllegalArgumentException if the time is before that of the last tick
     */
    public void advance(long time) {
        if (time < now) {
            throw new IllegalArgumentException("time: '" + time + "' is not allowed, allowed is " + now + " or later");
        }
        while (!inFlight.isEmpty() && inFlight.element().arrival() < time) {
            InFlight arrived = inFlight.remove();
            advanceInterval(arrived.arrival());
            arrived.listing().execute(arrived);
        }
        advanceInterval(time);
        advanceDay(time);
        now = time;
    }

    /** Sets the price at which an instrument is valued after the last tick, such as the mid if it has no trades. */
    public void mark(Instrument instrument, BigDecimal price) {
        listing(instrument.symbol()).mark(price);
    }

    /** Passes a signal of the last tick to the strategy. */
    public void signal(Signal signal) {
        signals++;
        Listing listing = listing(signal.symbol());
        var situation = new TradingStrategy.Situation(
                listing.holding.price(), listing.holding.position(), performance.equity());
        for (Instruction instruction : strategy.onSignal(signal, situation)) {
            inFlight.add(new InFlight(now + terms.latency().toMillis(), listing, signal, instruction));
        }
    }

    /** Ends the backtest. Positions stay open and count at their last prices. */
    public BacktestResult finish() {
        if (hasStarted()) {
            listener.valued(performance.valuation(intervalEnd));
            closeDay();
        }
        List<BacktestResult.Contribution> instruments = new ArrayList<>();
        new TreeMap<>(listings)
                .forEach((symbol, listing) ->
                        instruments.add(listing.holding.contribution(symbol, listing.venue.orders(), terms)));
        return performance.result(signals, List.copyOf(instruments));
    }

    private Listing listing(String symbol) {
        return Objects.requireNonNull(listings.get(symbol), "the instrument has had no tick");
    }

    private boolean hasStarted() {
        return now != Long.MIN_VALUE;
    }

    private void advanceInterval(long time) {
        if (time >= intervalEnd) {
            long length = terms.interval().toMillis();
            long start = time - Math.floorMod(time, length);
            listener.valued(performance.valuation(hasStarted() ? intervalEnd : start));
            intervalEnd = start + length;
        }
    }

    private void advanceDay(long time) {
        if (time >= dayEnd) {
            if (hasStarted()) {
                closeDay();
            }
            dayEnd = terms.calendar().day(Instant.ofEpochMilli(time)).end().toEpochMilli();
        }
    }

    private void closeDay() {
        performance.closeDay(terms.calendar().dateOf(Instant.ofEpochMilli(now)));
    }

    /** An instrument with its market and the account's position. */
    private final class Listing {
        private final Holding holding;
        private final SimulatedVenue venue;
        private Optional<InFlight> newest = Optional.empty();

        Listing(Instrument instrument) {
            holding = new Holding(instrument.sizeDecimals(), performance::roundTrip);
            venue = new SimulatedVenue(instrument, terms, this::filled);
        }

        void mark(BigDecimal price) {
            if (holding.price().signum() == 0 && venue.orders() == 0) {
                venue.list(price);
            }
            if (price.compareTo(holding.price()) != 0) {
                performance.change(holding, () -> holding.mark(price));
            }
        }

        void execute(InFlight arrived) {
            newest = Optional.of(arrived);
            switch (arrived.instruction()) {
                case TradingStrategy.Target(BigDecimal position) -> {
                    venue.cancelOrders();
                    place(arrived, venue.wholeLots(position).subtract(holding.position()), Optional.empty());
                }
                case TradingStrategy.MarketOrder(BigDecimal quantity) -> place(arrived, quantity, Optional.empty());
                case TradingStrategy.LimitOrder(BigDecimal quantity, BigDecimal price) ->
                    place(arrived, quantity, Optional.of(price));
                case TradingStrategy.CancelOrders() -> venue.cancelOrders();
            }
        }

        private void place(InFlight arrived, BigDecimal quantity, Optional<BigDecimal> limit) {
            venue.place(arrived.arrival(), arrived.signal(), quantity, limit);
        }

        void split(BigDecimal newShares, BigDecimal oldShares) {
            UnaryOperator<BigDecimal> newQuantity =
                    old -> old.multiply(newShares).divide(oldShares, MathContext.DECIMAL128);
            List<InFlight> remaining = inFlight.stream()
                    .flatMap(sent -> sent.listing().equals(this) ? sent.afterSplit(now, newQuantity) : Stream.of(sent))
                    .toList();
            inFlight.clear();
            inFlight.addAll(remaining);
            Optional<InFlight> unfinished = newest.filter(sent -> venue.hasOpenOrders());
            venue.split();
            performance.change(holding, () -> holding.split(newShares, oldShares, venue::wholeLots));
            unfinished.stream()
                    .flatMap(sent -> sent.afterSplit(now, newQuantity))
                    .forEach(this::execute);
        }

        private void filled(BacktestListener.Fill fill) {
            performance.change(holding, () -> holding.add(fill));
            listener.filled(fill, holding.position());
        }
    }
}
