package dev.bourse.backtest;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;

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
    private static final long DAY_MILLIS = 86_400_000;
    private static final int MAX_INSTRUMENTS = 65_000;
    private static final int MAX_EXAMPLES = 5;

    private final BacktestTerms terms;
    private final Broker broker;
    private final TradingAccount account;
    private final List<FileVenue> venues = new ArrayList<>();
    private final List<Opening> openings = new ArrayList<>();
    private final List<Closing> closings = new ArrayList<>();
    private final Queue<Ending> endings = new PriorityQueue<>(Comparator.comparingLong(Ending::time)
            .thenComparingInt(ending -> ending.venue().holding().id()));
    private final List<String> settled = new ArrayList<>();
    private long now = Long.MIN_VALUE;
    /** The time of the last price of any instrument. */
    private long pricedAt;

    private long commandsAtDayEnd;

    private record Ending(FileVenue venue, long time) {}

    private record Opening(FileVenue venue, long end, long price, long volume) {}

    private record Closing(FileVenue venue, ClosedBar bar) {
        void leavePath() {
            venue.leavePath(bar);
        }
    }

    /** The account that places the recorded offers. It acts only when it is given a tick. */
    private static final class RecordedOffers extends OrderFlow {
        private final List<FlowInstrument> instruments = new ArrayList<>();
        private int currencies;

        /** The currencies are the first assets. */
        @Override
        public boolean startsWith(int assetId) {
            return assetId <= currencies;
        }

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
        int decimals = 0;
        for (RecordedInstrument each : instruments) {
            FileBook.Grid grid = FileBook.Grid.of(each, terms);
            grids.add(grid);
            offers.instruments.add(grid.listed());
            // The core counts the dividend of a lot. With these decimals, that of a share can have six.
            int ofDividends = BacktestListing.scale(grid.listed().lot()) + 2;
            decimals = Math.max(decimals, each.dividends().isEmpty() ? 0 : ofDividends);
        }
        BacktestListing listing = new BacktestListing(offers, terms, decimals);
        offers.currencies = listing.currencies().size();
        long start = instruments.stream()
                .mapToLong(RecordedInstrument::firstTime)
                .min()
                .orElse(0);
        var market = new Broker.Market(offers, TradingCalendar.of(TradingCalendar.CONTINUOUS), start * MICROS, 0);
        this.terms = terms;
        broker = new Broker(market, listing, terms, listener, id -> venues.get(id - 1));
        broker.exchange().stopPlanning();
        account = broker.account();
        for (RecordedInstrument each : instruments) {
            FileVenue venue = new FileVenue(each, grids.get(venues.size()), broker, terms);
            venues.add(venue);
            Optional<LocalDate> expiry = venue.holding().contract().expiry();
            long end = expiry.map(date -> terms.calendar().bounds(date).end().toEpochMilli())
                    .orElse(each.end());
            endings.add(new Ending(venue, end));
        }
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
        FileVenue venue = venue(instrument);
        if (venue.hasEnded()) {
            return;
        }
        if (TickFlags.isQuote(flags)) {
            account.advance(time);
            venue.quote(time, venue.ticks(price), size, flags);
        } else if (TickFlags.kind(flags) == TickFlags.SPLIT) {
            venue.split(time, price, size);
        } else if (TickFlags.isTrade(flags) && TickFlags.setsLast(flags) && venue.isPrice(price)) {
            account.advance(time);
            venue.trade(time, venue.ticks(price), size);
            review();
        }
    }

    /** Sets the last price of an instrument after the last tick, such as the mid if it has no trades. */
    public void mark(Instrument instrument, BigDecimal price) {
        FileVenue venue = venue(instrument);
        if (!venue.hasEnded()) {
            venue.mid(price);
            review();
        }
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
        FileVenue venue = venue(instrument);
        if (!venue.hasEnded()) {
            openings.add(new Opening(venue, end, venue.ticks(open), volume));
        }
    }

    /** Closes a bar at its last moment. It takes effect like {@link #barOpens}. */
    public void barCloses(Instrument instrument, long time, ClosedBar bar) {
        if (time != now) {
            advance(time);
        }
        FileVenue venue = venue(instrument);
        if (!venue.hasEnded()) {
            long high = venue.ticks(bar.high());
            long low = venue.ticks(bar.low());
            closings.add(new Closing(venue, new ClosedBar(0, high, low, venue.ticks(bar.close()), bar.volume())));
        }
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
            endInstruments(time);
            broker.runUntil(time * MICROS - 1);
            broker.exchange().runUntil(time * MICROS);
            if (time / DAY_MILLIS != now / DAY_MILLIS) {
                endCoreDay();
            }
            now = time;
        }
    }

    /** Resets the core's daily totals. With daily bars, the core is idle on most days, which need no end. */
    private void endCoreDay() {
        SimulatedExchange exchange = broker.exchange();
        if (exchange.commands() != commandsAtDayEnd) {
            exchange.send(exchange.writer().endDay(0));
            broker.core().finishWork();
            commandsAtDayEnd = exchange.commands();
        }
    }

    /** Ends the backtest. Positions stay open and count at their last prices. */
    public BacktestResult finish() {
        advance(now);
        endInstruments(now + 1);
        List<String> stale = venues.stream()
                .filter(venue -> venue.holding().position().signum() != 0 && !isCurrent(venue, pricedAt))
                .map(venue -> venue.holding().instrument().symbol() + " of " + date(venue.pricedAt()))
                .toList();
        List<String> warnings = new ArrayList<>();
        addWarning(warnings, "Positions settled in cash because the instrument expired or its data ended", settled);
        addWarning(warnings, "Open positions valued at a stale price, although they may be worthless", stale);
        return broker.finish().withWarnings(warnings);
    }

    private static void addWarning(List<String> warnings, String text, List<String> cases) {
        if (!cases.isEmpty()) {
            String examples = String.join("; ", cases.subList(0, Math.min(MAX_EXAMPLES, cases.size())));
            warnings.add(
                    text + ": " + cases.size() + " (" + examples + (cases.size() > MAX_EXAMPLES ? "; ...)." : ")."));
        }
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
            opening.venue().expectBar(now, opening.end());
        }
        broker.arriveBefore(id -> venues.get(id - 1).barClose());
        openings.forEach(opening -> opening.venue().resume());
        openings.forEach(opening -> opening.venue().applyActions(opening.end() - 1));
        openings.forEach(opening -> opening.venue().mark(opening.price()));
        account.measure();
        List<Opening> growing = new ArrayList<>();
        for (Opening opening : openings) {
            if (opening.venue().hasOrders() && !opening.venue().reduces()) {
                growing.add(opening);
            } else {
                opening.venue().openBar(opening.volume());
            }
        }
        growing.forEach(opening -> opening.venue().openBar(opening.volume()));
        // An order that reverses a position may have waited for a later sale.
        openings.forEach(opening -> opening.venue().settleWithBar());
        openings.clear();
        review();
    }

    private void closeBars() {
        account.advance(now);
        List<Closing> held = closings.stream()
                .filter(closing -> closing.venue().hasOrders()
                        || closing.venue().holding().position().signum() != 0)
                .toList();
        walk(held, FileVenue::walkToWorst, /* reviews= */ true);
        walk(held, FileVenue::walkToBoth, /* reviews= */ true);
        walk(held, FileVenue::walkBack, /* reviews= */ true);
        walk(held, FileVenue::walkToClose, /* reviews= */ false);
        closings.forEach(closing -> closing.venue().mark(closing.bar().close()));
        held.forEach(closing -> closing.venue().closingAuction());
        review();
        closings.clear();
    }

    /**
     * Moves each instrument along one leg of its bar's path. Bars do not say whether their extremes coincided, so the
     * other positions count at their best prices meanwhile. A drawdown or a margin call that remains is certain.
     */
    private void walk(List<Closing> bars, BiConsumer<FileVenue, ClosedBar> leg, boolean reviews) {
        for (int i = 1; i < bars.size(); i++) {
            bars.get(i).leavePath();
        }
        for (int i = 0; i < bars.size(); i++) {
            Closing moving = bars.get(i);
            if (i > 0) {
                bars.get(i - 1).leavePath();
                moving.venue().returnToPath();
            }
            leg.accept(moving.venue(), moving.bar());
            if (reviews) {
                reviewWithinBar(moving, bars);
            }
        }
        for (int i = 0; i < bars.size() - 1; i++) {
            bars.get(i).venue().returnToPath();
        }
        account.measureWorstCase();
    }

    /**
     * A liquidation must not sell one long position at its high because another is at its low, so it gets the close.
     */
    private void reviewWithinBar(Closing moving, List<Closing> bars) {
        account.measure();
        if (isBelowMaintenance()) {
            int side = moving.venue().holding().position().signum();
            List<Closing> sameSide = bars.stream()
                    .filter(other -> !other.equals(moving)
                            && other.venue().holding().position().signum() * side >= 0)
                    .toList();
            sameSide.forEach(other -> other.venue().mark(other.bar().close()));
            review();
            for (Closing other : sameSide) {
                other.venue().returnToPath();
                other.leavePath();
            }
        }
    }

    private boolean isBelowMaintenance() {
        return account.exposure().signum() != 0 && broker.core().isBelowMaintenance();
    }

    /** Follows new prices. A liquidation trades only with what is in the books, so they get offers for it. */
    private void review() {
        pricedAt = now;
        account.measure();
        if (isBelowMaintenance()) {
            List<FileVenue> held = venues.stream()
                    .filter(venue -> venue.holding().lots(venue.holding().position()) != 0)
                    .toList();
            broker.core().tellPrices();
            held.forEach(FileVenue::offerToLiquidation);
            held.stream().findFirst().ifPresent(venue -> broker.core().review(venue.holding()));
            held.forEach(FileVenue::endOffer);
        }
    }

    /** Settles the instruments that have ended by a time. */
    private void endInstruments(long time) {
        while (!endings.isEmpty() && endings.element().time() <= time) {
            Ending ending = endings.remove();
            FileVenue venue = ending.venue();
            if (venue.barClose() >= time * MICROS) {
                // A bar that has opened before the end still counts.
                endings.add(new Ending(venue, venue.barClose() / MICROS + 1));
                continue;
            }
            Holding holding = venue.holding();
            broker.runUntil(Math.max(now, ending.time() - 1) * MICROS);
            venue.endTrading();
            if (holding.position().signum() != 0) {
                holding.contract().strike().ifPresent(strike -> venue.mark(worthAtExpiry(ending, strike)));
                settled.add(holding.instrument().symbol() + " on " + date(ending.time() - 1) + " at "
                        + holding.price().stripTrailingZeros().toPlainString());
                review();
            }
            venue.delist();
        }
    }

    /** The exchange would change the terms of an option after a split, so its underlying then says nothing. */
    private BigDecimal worthAtExpiry(Ending ending, ContractTerms.Strike strike) {
        FileVenue option = ending.venue();
        return venues.stream()
                .filter(venue -> venue.holding().instrument().symbol().equals(strike.underlying()))
                .filter(venue -> isCurrent(venue, pricedAt)
                        && venue.splitAt() <= option.recorded().firstTime())
                .map(venue -> strike.worthAt(venue.holding().price()))
                .findFirst()
                .or(() -> Optional.of(option.holding().price()).filter(price -> isCurrent(option, ending.time() - 1)))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the option " + option.holding().instrument().symbol() + " cannot be valued at its expiry on "
                                + date(ending.time() - 1) + ". Add a price for that day, or prices of "
                                + strike.underlying() + " without a split"));
    }

    /** Whether an instrument has had a price on the day of a time. */
    private boolean isCurrent(FileVenue venue, long time) {
        return venue.pricedAt()
                >= terms.calendar().day(Instant.ofEpochMilli(time)).start().toEpochMilli();
    }

    private LocalDate date(long time) {
        return terms.calendar().dateOf(Instant.ofEpochMilli(time));
    }
}
