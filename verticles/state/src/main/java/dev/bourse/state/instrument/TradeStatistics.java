package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.KnownPrices;
import dev.bourse.state.bar.MarketCalendar;
import dev.bourse.state.bar.Ohlc;
import dev.bourse.state.bar.ScaledTrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The newest trades of one instrument, their averages and their session. Used by one thread. */
final class TradeStatistics implements KnownPrices {
    private final int capacity;
    /** The trades that set the last price. */
    private final TickRing ticks;
    /** The other trades, kept for cancels. Null until there is one. */
    private @Nullable TickRing conditional;

    private final WindowAverages windows;
    private final ExponentialAverage shortAverage;
    private final ExponentialAverage longAverage;
    private final Lookback[] lookbacks;
    private Session session;

    TradeStatistics(StateRules rules, MarketCalendar calendar) {
        this.capacity = rules.ticks();
        this.ticks = new TickRing(capacity);
        this.windows = new WindowAverages(rules.windowBuckets());
        this.shortAverage = new ExponentialAverage(rules.shortTicks());
        this.longAverage = new ExponentialAverage(rules.longTicks());
        this.lookbacks = rules.lookbacks().stream().map(Lookback::new).toArray(Lookback[]::new);
        this.session = new Session(calendar.hours(), this);
    }

    TickRing ticks() {
        return ticks;
    }

    /** Empties the session for a warm-up, but keeps the trades. */
    void restartSession(MarketCalendar calendar) {
        session = new Session(calendar.hours(), this);
    }

    Session session() {
        return session;
    }

    /**
     * Adds a trade. Returns whether its price is the last price now. For a bar from a file, only the close counts as a
     * trade.
     */
    boolean add(long time, long price, long size, int flags) {
        boolean isLast = keep(time, price, size, flags);
        session.add(time, price, size, flags);
        return isLast;
    }

    private boolean keep(long time, long price, long size, int flags) {
        if (TickFlags.isBarPart(flags)) {
            return false;
        }
        if (!TickFlags.setsLast(flags)) {
            ringOf(flags).insert(time, price, size, flags);
            return false;
        }
        windows.add(time, price);
        if (TickFlags.isInvented(flags)) {
            return false;
        }
        if (time < ticks.newestTime()) {
            insert(time, price, size, flags);
            return false;
        }
        for (Lookback lookback : lookbacks) {
            lookback.advance(ticks);
        }
        if (ticks.isFull()) {
            forget(ticks.price(ticks.first()));
        }
        ticks.append(time, price, size, flags);
        shortAverage.add(price);
        longAverage.add(price);
        return true;
    }

    private void insert(long time, long price, long size, int flags) {
        boolean full = ticks.isFull();
        long leaving = ticks.price(ticks.first());
        if (ticks.insert(time, price, size, flags)) {
            if (full) {
                forget(leaving);
            }
            rebuild();
        }
    }

    private void forget(long price) {
        shortAverage.forget(price);
        longAverage.forget(price);
    }

    private void rebuild() {
        shortAverage.rebuild(ticks);
        longAverage.rebuild(ticks);
        for (Lookback lookback : lookbacks) {
            lookback.rebuild(ticks);
        }
    }

    private TickRing ringOf(int flags) {
        if (TickFlags.setsLast(flags)) {
            return ticks;
        }
        if (conditional == null) {
            conditional = new TickRing(capacity);
        }
        return conditional;
    }

    /** The kept trade with the time, price and size of a cancel. Its flags can differ from those of the cancel. */
    Optional<ScaledTrade> find(ScaledTrade cancel) {
        for (TickRing ring : List.of(ringOf(cancel.flags()), ringOf(cancel.flags() ^ TickFlags.NO_LAST))) {
            int position = ring.find(cancel);
            if (position != ring.next()) {
                return Optional.of(ring.trade(position));
            }
        }
        return Optional.empty();
    }

    /** Whether the trade is too old to be found. */
    boolean hasDropped(ScaledTrade trade) {
        return ringOf(trade.flags()).hasDropped(trade.time());
    }

    /** Removes a trade from the rings and the averages, but not from the session. */
    void remove(ScaledTrade trade) {
        ringOf(trade.flags()).remove(trade);
        if (TickFlags.setsLast(trade.flags())) {
            windows.remove(trade.time(), trade.price());
            rebuild();
        }
    }

    @Override
    public boolean addTo(Ohlc range, long from, long until) {
        boolean exact = ticks.addTo(range, from, until);
        return (conditional == null || conditional.addTo(range, from, until)) && exact;
    }

    /** Like {@link #addTo}, with the trades that {@linkplain ExtendedHours#setsPrice set an extended-hours price}. */
    boolean addExtendedTo(Ohlc range, long from, long until) {
        boolean exact = true;
        for (TickRing ring : conditional == null ? List.of(ticks) : List.of(ticks, conditional)) {
            exact &= !ring.hasDropped(from);
            for (int at = ring.first(); at != ring.next() && ring.time(at) < until; at++) {
                if (ring.time(at) >= from && ExtendedHours.setsPrice(ring.flags(at))) {
                    range.add(ring.time(at), ring.price(at), TickFlags.TRADE);
                }
            }
        }
        return exact;
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio prices, Ratio sizes) {
        ticks.adjust(prices, sizes);
        if (conditional != null) {
            conditional.adjust(prices, sizes);
        }
        windows.adjust(prices);
        session.adjust(prices, sizes);
        shortAverage.adjust(prices);
        longAverage.adjust(prices);
        rebuild();
    }

    /**
     * Writes all columns but the time averages into a record, with averages multiplied by {@code fine}. Returns the
     * index after the lookbacks.
     */
    int write(long fine, long[] record, int at) {
        boolean any = ticks.size() > 0;
        record[at + StateField.LAST.ordinal()] = any ? ticks.newestPrice() : StateField.ABSENT;
        record[at + StateField.SIZE.ordinal()] = any ? ticks.newestSize() : StateField.ABSENT;
        record[at + StateField.LAST_SIDE.ordinal()] = any ? side(ticks.newestFlags()) : StateField.ABSENT;
        session.write(record, at);
        record[at + StateField.EXPONENTIAL_SHORT.ordinal()] = shortAverage.average(fine);
        record[at + StateField.EXPONENTIAL_LONG.ordinal()] = longAverage.average(fine);
        int column = at + StateField.COUNT;
        for (Lookback lookback : lookbacks) {
            lookback.write(fine, record, column);
            column += LookbackField.COUNT;
        }
        return column;
    }

    /** Writes the time averages, multiplied by {@code fine}. */
    void writeTimeAverages(long fine, long[] record, int at) {
        session.writeAverages(fine, record, at);
        windows.write(fine, record, at);
    }

    void transfer(Snapshot snapshot) {
        List<Long> excess = new ArrayList<>();
        ticks.transfer(snapshot, excess::add);
        if (snapshot.flag("whether there are conditional trades", conditional != null)) {
            ringOf(TickFlags.NO_LAST).transfer(snapshot, price -> {});
        }
        windows.transfer(snapshot);
        shortAverage.transfer(snapshot);
        longAverage.transfer(snapshot);
        session.transfer(snapshot);
        if (snapshot.isLoading()) {
            excess.forEach(this::forget);
            rebuild();
        }
    }

    private static long side(int flags) {
        if (TickFlags.isBuy(flags)) {
            return 1;
        }
        return TickFlags.isSell(flags) ? -1 : StateField.ABSENT;
    }
}
