package dev.bourse.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the strategy's orders against the recorded prices of one instrument in the core. A file has no orders, so the
 * book holds only the strategy's orders, and a market offer exists only while it is being matched. While the strategy
 * has no orders, the core gets no commands.
 *
 * <p>An order that would take liquidity waits outside until the file shows some. What is left of it leaves the core
 * again, because it would otherwise rest at a limit at which nobody has traded. Prices are ticks, and times are
 * milliseconds.
 */
final class FileVenue implements OrderRoute {
    /** A trade outside a quote that is older than this shows a gap in the recorded quotes. */
    private static final long STALE_MILLIS = 60_000;
    /** A bar of at least this length counts as daily, so its close is the close of the day. */
    private static final long DAY_BAR = Duration.ofHours(6).toMillis();
    /** Enough rounds for an entry, its exit, and an order that had to make way for them. */
    private static final int MAX_ROUNDS = 4;

    /** The core liquidates within one part in this many of the mark price. */
    private static final int LIQUIDATION_REACH = 10;

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final long MICROS = 1_000;

    private final RecordedInstrument recorded;
    private final FileBook.Grid grid;
    private final FileBook book;
    private final Broker broker;
    private final OwnOrders orders;
    private final CoreAccount core;
    private final BacktestTerms terms;
    private final Holding holding;
    private final List<OwnOrder> open;
    private final List<Runnable> deferred = new ArrayList<>(0);
    /** The exits of this bar's entries whose profit may have come before the entry. */
    private final List<OwnOrder> tooEarly = new ArrayList<>(0);

    private Offer bid = Offer.none();
    private Offer ask = Offer.none();
    private Offer bar = Offer.none();
    private Offer matching = Offer.none();
    private Map.@Nullable Entry<Long, BigDecimal> dividend;
    private boolean crossesItself;
    private boolean priced;
    private boolean quoted;
    private boolean ended;
    private boolean sawLow;
    private boolean sawHigh;
    /** The splits that wait for the next bar, so that the orders of the evening before come first. */
    private final List<Runnable> splits = new ArrayList<>(0);

    private long splitAt = Long.MIN_VALUE;
    private long pricedAt = Long.MIN_VALUE;
    private long barLength;
    private long nextBarEnd = Long.MIN_VALUE;
    private long quotedAt;
    private long last;
    private long pathPrice;
    private BigDecimal uncertainty = BigDecimal.ZERO;
    private long dayEnd = Long.MIN_VALUE;

    /** A recorded price, with the lots that the strategy has not taken. */
    private static final class Offer {
        private final long size;
        private long price;
        private long left;

        Offer(long price, long size, long left) {
            this.price = price;
            this.size = size;
            this.left = left;
        }

        static Offer none() {
            return new Offer(0, -1, 0);
        }

        boolean exists() {
            return size >= 0;
        }
    }

    FileVenue(RecordedInstrument recorded, FileBook.Grid grid, Broker broker, BacktestTerms terms) {
        this.recorded = recorded;
        this.dividend = recorded.dividends().firstEntry();
        this.grid = grid;
        this.broker = broker;
        this.orders = broker.orders();
        this.core = broker.core();
        this.terms = terms;
        this.holding = broker.account()
                .holding(broker.instrumentId(recorded.instrument().symbol()));
        this.book = new FileBook(broker.exchange(), core, holding, grid.offset());
        this.open = orders.of(holding.id());
    }

    RecordedInstrument recorded() {
        return recorded;
    }

    /** Converts a price of the file. */
    long ticks(long price) {
        return grid.prices().nearest(price);
    }

    /** The time of the last price. */
    long pricedAt() {
        return pricedAt;
    }

    /** The time of the last split. */
    long splitAt() {
        return splitAt;
    }

    boolean hasEnded() {
        return ended;
    }

    Holding holding() {
        return holding;
    }

    boolean hasOrders() {
        return !open.isEmpty();
    }

    /** Whether an open order would reduce the position, and so free credit for other instruments. */
    boolean reduces() {
        return open.stream().anyMatch(order -> holding.position().signum() == (order.isBuy() ? -1 : 1));
    }

    /** Sets the last price. */
    void mark(long price) {
        mark(price, holding.instrument().price(price));
    }

    /** Sets a last price that need not be a whole tick. */
    void mark(BigDecimal price) {
        mark(price.divide(holding.instrument().tick(), 0, RoundingMode.HALF_UP).longValueExact(), price);
    }

    private void mark(long ticks, BigDecimal price) {
        last = ticks;
        priced = true;
        pricedAt = broker.now() / MICROS;
        broker.account().mark(holding, price);
        if (hasOrders() || holding.position().signum() != 0) {
            core.priced(holding, book.inCore(last));
        }
    }

    /** A price of 0 is a mistake of the file, unless the instrument also has prices below 0. */
    boolean isPrice(long price) {
        return price != 0 || grid.offset() != 0;
    }

    /** Lets the splits that wait take effect, and then the dividends up to a time. Those that meet count as one. */
    void applyActions(long time) {
        splits.forEach(Runnable::run);
        splits.clear();
        BigDecimal sum = BigDecimal.ZERO;
        while (dividend != null && dividend.getKey() <= time) {
            sum = sum.add(dividend.getValue());
            dividend = recorded.dividends().higherEntry(dividend.getKey());
        }
        if (sum.signum() != 0) {
            broker.payDividend(holding, sum);
        }
    }

    /** A split ends all quotes, because their prices are those of the old shares. */
    void split(long time, long newShares, long oldShares) {
        bid = Offer.none();
        ask = Offer.none();
        splitAt = time;
        double ratio = (double) newShares / (double) oldShares;
        int max = CorporateAction.MAX_SHARES;
        if (grid.offset() != 0 || ratio > max || ratio * max < 1) {
            throw new IllegalArgumentException(
                    "a split must be from 1:" + max + " to " + max + ":1 with prices above 0, but the split of "
                            + holding.instrument().symbol() + " is " + newShares + ":" + oldShares);
        }
        // The nearest ratio that the core takes, such as 1 for 3 where a file has 0.333333.
        int by = IntStream.rangeClosed(1, (int) Math.min(max, max / ratio))
                .boxed()
                .min(Comparator.comparingDouble(old -> Math.abs(Math.rint(old * ratio) / old - ratio)))
                .orElseThrow();
        int times = (int) Math.round(by * ratio);
        if (times != by) {
            splits.add(() -> {
                broker.split(holding, times, by);
                last = Math.round((double) last / ratio);
            });
        }
        if (barLength == 0) {
            applyActions(time - 1);
        }
    }

    /** A quote that repeats price and size does not bring back what the strategy has taken. */
    void quote(long time, long price, long size, int flags) {
        if (barLength != 0) {
            return;
        }
        applyActions(time);
        Offer before = TickFlags.kind(flags) == TickFlags.BID ? bid : ask;
        Offer after = before;
        if ((flags & TickFlags.EMPTY) != 0 || !isPrice(price)) {
            after = Offer.none();
        } else if (before.price != price || before.size != size) {
            after = offer(price, size);
        }
        if (TickFlags.kind(flags) == TickFlags.BID) {
            bid = after;
        } else {
            ask = after;
        }
        quoted = true;
        quotedAt = time;
        if ((flags & TickFlags.ASK_FOLLOWS) == 0 && hasOrders() && !isCrossed()) {
            fillResting(ask, true, ask.price);
            fillResting(bid, false, bid.price);
            settle(bid, ask);
        }
    }

    /** A bid above the ask means that one side of the quote is wrong or out of date. */
    private boolean isCrossed() {
        return bid.exists() && ask.exists() && bid.price > ask.price;
    }

    /** Sets the last price of an instrument that has no trades, unless its quote is faulty. */
    void mid(BigDecimal price) {
        if (quoted && holding.isPriced() && (isCrossed() || !bid.exists() || !ask.exists())) {
            return;
        }
        mark(price);
        broker.account().measure();
        if (hasOrders()) {
            printLast();
            settleWithQuotes();
        }
    }

    /** A stop that this trade triggers trades with the quote in force, or else with the following trades. */
    void trade(long time, long price, long size) {
        if (barLength != 0) {
            barLength = 0;
            resume();
        }
        applyActions(time);
        if (time - quotedAt > STALE_MILLIS && (price < bid.price || price > ask.price)) {
            quoted = false;
        }
        boolean opensDay = opensDay(time);
        mark(price);
        broker.account().measure();
        if (hasOrders()) {
            Offer trade = size == 0 && recorded.hasVolume() ? new Offer(price, 0, 0) : offer(price, size);
            if (opensDay) {
                auction(TimeInForce.OPG, trade);
            }
            fillBeyond(trade);
            if (!quoted) {
                settle(trade, trade);
            }
            printLast();
            settleWithQuotes();
        }
    }

    /** Announces that a bar is about to open, and that its commands follow. */
    void expectBar(long time, long end) {
        barLength = end - time;
        nextBarEnd = end;
        quoted = false;
    }

    /** When the newest bar closes, in microseconds. That is its last millisecond. */
    long barClose() {
        return nextBarEnd == Long.MIN_VALUE ? nextBarEnd : (nextBarEnd - 1) * MICROS;
    }

    /** If the open has gapped past a resting order, that order takes the opening price like a new one. */
    void openBar(long volume) {
        boolean opensDay = opensDay(nextBarEnd - 1);
        boolean limited = volume >= 0 && recorded.hasVolume();
        bar = new Offer(last, 0, limited ? grid.sizes().whole(volume) : UNLIMITED);
        sawLow = false;
        sawHigh = false;
        if (hasOrders()) {
            open.forEach(order -> order.fresh = order.terms.price() != last);
            withdrawTakers();
            if (opensDay) {
                auction(TimeInForce.OPG, bar);
            }
            fillResting(bar, true, last);
            fillResting(bar, false, last);
            printLast();
            settleWithBar();
        }
    }

    void settleWithBar() {
        settle(bar, bar);
    }

    /**
     * Goes to the extreme that hurts the position. Without a position it goes up if a buy waits, so that no profit is
     * taken that may have come before the entry.
     */
    void walkToWorst(ClosedBar closed) {
        do {
            long from = last;
            List<OwnOrder> before = List.copyOf(open);
            stepToward(closed, isLowWorse() ? closed.low() : closed.high());
            open.stream()
                    .filter(order -> order.parent != 0 && !before.contains(order))
                    .filter(exit -> exit.isBuy() ? last > from : last < from)
                    .forEach(tooEarly::add);
        } while (last != (isLowWorse() ? closed.low() : closed.high()));
    }

    /** Goes on until it has been at both extremes. An exit that would gain by their order waits outside the core. */
    void walkToBoth(ClosedBar closed) {
        tooEarly.removeIf(exit -> exit.triggered
                || bar.left == 0
                || !exit.reaches(exit.isBuy() ? closed.low() : closed.high())
                || !orders.withdraw(exit));
        tooEarly.forEach(exit -> exit.waits = true);
        while (!sawLow || !sawHigh) {
            stepToward(closed, sawHigh || (!sawLow && isLowWorse()) ? closed.low() : closed.high());
        }
    }

    /** Returns to the extreme that hurts, which may also have come after an entry or after a stop has trailed. */
    void walkBack(ClosedBar closed) {
        while (holding.position().signum() != 0 && last != (isLowWorse() ? closed.low() : closed.high())) {
            stepToward(closed, isLowWorse() ? closed.low() : closed.high());
        }
    }

    void walkToClose(ClosedBar closed) {
        if (!tooEarly.isEmpty()) {
            tooEarly.forEach(exit -> exit.waits = false);
            tooEarly.clear();
            settleWithinBar();
        }
        do {
            stepToward(closed, closed.close());
        } while (last != closed.close());
    }

    void closingAuction() {
        auction(TimeInForce.CLS, bar);
    }

    /** While another instrument moves, this one may be anywhere in its bar. Values the position at its best price. */
    void leavePath(ClosedBar closed) {
        pathPrice = last;
        if (holding.position().signum() != 0) {
            mark(isLowWorse() ? closed.high() : closed.low());
            uncertainty =
                    holding.worth(holding.position().abs(), holding.instrument().price(closed.high() - closed.low()));
            broker.account().addUncertainty(uncertainty);
        }
    }

    /** Undoes {@link #leavePath}. */
    void returnToPath() {
        mark(pathPrice);
        broker.account().addUncertainty(uncertainty.negate());
        uncertainty = BigDecimal.ZERO;
    }

    private boolean isLowWorse() {
        int held = holding.position().signum();
        return held > 0 || (held == 0 && open.stream().noneMatch(OwnOrder::isBuy));
    }

    /** Stops wherever an own order has its price. */
    private void stepToward(ClosedBar closed, long goal) {
        boolean down = goal < last;
        long next = goal;
        for (OwnOrder order : open) {
            long ticks = order.isBuy() != down ? order.stopPrice() : order.sleeps() ? 0 : order.terms.price();
            if (ticks != 0 && Math.abs(ticks) < Long.MAX_VALUE - 1) {
                long level = ticks + (order.isBuy() != down ? 0 : down ? -1 : 1);
                next = (down ? level < last && level > next : level > last && level < next) ? level : next;
            }
        }
        mark(next);
        bar.price = next;
        sawLow |= next == closed.low();
        sawHigh |= next == closed.high();
        if (hasOrders()) {
            // If the account is below its margin, the core now cancels the orders that would add to it.
            core.isBelowMaintenance();
            fillBeyond(bar);
            printLast();
            // An exit that this price has resumed trades at its limit, and a triggered stop like a new order.
            open.forEach(order -> order.fresh &= order.triggered);
            withdrawTakers();
            fillBeyond(bar);
            settleWithinBar();
        }
    }

    private void settleWithinBar() {
        settle(bar, bar, /* withinBar= */ true);
    }

    /** Offers the whole position to a liquidation at the present price, until {@link #endOffer}. */
    void offerToLiquidation() {
        boolean buy = holding.position().signum() < 0;
        Offer quote = buy ? ask : bid;
        long reach = book.inCore(last) / LIQUIDATION_REACH;
        long price = slipped(quoted && !isCrossed() && quote.exists() ? quote.price : last, buy);
        matching = offer(last, 0);
        book.place(!buy, Math.clamp(price, last - reach, last + reach), holding.closable(buy), TimeInForce.GTC);
    }

    void endOffer() {
        book.clear();
        orders.withdrawUnfilledStops();
    }

    /** Cancels all orders, and refuses those that are still to come. */
    void endTrading() {
        orders.cancelAll(holding.id(), CancelReason.INSTRUMENT);
        ended = true;
        quoted = false;
        barLength = 0;
        resume();
    }

    /** Closes the position at the last price without a fee, and delists the instrument. */
    void delist() {
        if (holding.lots(holding.position()) != 0) {
            OwnOrder order = orders.settlement(holding);
            if (isPrice(last)) {
                send(order, offer(last, 0), last);
            } else {
                orders.writeOff(order);
            }
        }
        core.delist(holding);
    }

    private boolean opensDay(long time) {
        if (time < dayEnd) {
            return false;
        }
        dayEnd = endOfDay(time);
        return true;
    }

    private long endOfDay(long time) {
        return terms.calendar().day(Instant.ofEpochMilli(time)).end().toEpochMilli();
    }

    private void printLast() {
        if (priced && open.stream().anyMatch(OwnOrder::isInCore)) {
            book.print(last);
            orders.withdrawUnfilledStops();
        }
    }

    /** A resting order is last in its queue, so only a price beyond its limit fills it. */
    private void fillBeyond(Offer offer) {
        fillResting(offer, true, offer.price + 1);
        fillResting(offer, false, offer.price - 1);
    }

    private void fillResting(Offer offer, boolean buys, long ticks) {
        if (offer.left > 0 && book.restsAt(buys, ticks)) {
            long wanted = open.stream()
                    .filter(order -> order.isBuy() == buys && order.isInCore() && order.reaches(ticks))
                    .mapToLong(order -> order.remaining)
                    .sum();
            matching = offer;
            core.charge(terms.fees().in(holding.currency(), /* withMinimum= */ true));
            book.place(!buys, ticks, Math.min(offer.left, wanted), TimeInForce.IOC);
            withdrawTakers();
        }
    }

    private void auction(TimeInForce kind, Offer offer) {
        for (OwnOrder order : List.copyOf(open)) {
            if (order.terms.timeInForce() == kind && !meet(order, offer)) {
                orders.end(order, OrderStatus.Event.CANCELLED, OwnOrders.wireName(CancelReason.UNFILLED));
            }
        }
    }

    private void settleWithQuotes() {
        if (hasOrders()) {
            boolean valid = quoted && !isCrossed();
            settle(valid ? bid : Offer.none(), valid ? ask : Offer.none());
        }
    }

    /** Sends the orders that wait outside the core into it, if they can trade or rest. Exits take what is left. */
    private void settle(Offer buyer, Offer seller) {
        settle(buyer, seller, /* withinBar= */ false);
    }

    private void settle(Offer buyer, Offer seller, boolean withinBar) {
        boolean sent = true;
        for (int round = 0; sent && hasOrders(); round++) {
            sent = false;
            withdrawTakers();
            List<OwnOrder> waiting = new ArrayList<>(round < MAX_ROUNDS ? open : List.of());
            waiting.sort(Comparator.comparing(order -> order.isExit() && order.accepted));
            for (OwnOrder order : waiting) {
                // An earlier order in this round may have ended this order.
                if (!order.isInCore()
                        && !order.terms.isForAuction()
                        && open.contains(order)
                        && !mustWait(order, withinBar)) {
                    orders.triggerOutside(order, last);
                    sent |= meet(order, order.isBuy() ? seller : buyer);
                }
            }
        }
    }

    /**
     * A new order that closes what an earlier one is about to open waits for that one. An order that waits gets no
     * price within a bar, where it could pick the best.
     */
    private boolean mustWait(OwnOrder order, boolean withinBar) {
        boolean behindEntry = !order.accepted
                && holding.closable(order.isBuy()) < Math.max(1, order.remaining)
                && open.stream()
                        .anyMatch(other ->
                                other.number < order.number && !other.accepted && other.isBuy() != order.isBuy());
        order.waits |= behindEntry;
        return behindEntry || (withinBar && order.waits);
    }

    /** Withdraws newly placed, changed or triggered orders whose limit crosses the market, since they must not rest. */
    private void withdrawTakers() {
        orders.withdrawUnfilledStops();
        // An exit can resume when another order leaves.
        while (open.stream().anyMatch(order -> order.fresh)) {
            for (OwnOrder order : List.copyOf(open)) {
                boolean takes = order.isInCore() && order.fresh && !order.suspended && isMarketable(order);
                order.fresh = false;
                if (takes) {
                    orders.withdraw(order);
                }
            }
        }
    }

    /** Whether an order reaches the opposite quote, or the last price if there are no quotes. */
    private boolean isMarketable(OwnOrder order) {
        Offer opposite = order.isBuy() ? ask : bid;
        return (!quoted || opposite.exists()) && order.reaches(quoted ? opposite.price : last);
    }

    /** Returns false if the order must wait for another offer. */
    private boolean meet(OwnOrder order, Offer offer) {
        boolean takes = offer.exists() && order.reaches(offer.price);
        if (!offer.exists() && order.terms.isPostOnly() && !order.accepted && priced && isMarketable(order)) {
            orders.refuse(order, RejectReason.WOULD_TRADE);
            return true;
        }
        if (offer.exists() ? takes && offer.left == 0 : !priced || order.isImmediate() || isMarketable(order)) {
            return false;
        }
        long price = slipped(offer.price, order.isBuy());
        send(order, takes ? offer : Offer.none(), order.reaches(price) ? price : order.terms.price());
        return !order.waits;
    }

    private long slipped(long price, boolean buy) {
        return buy ? price + terms.slippage(price) : price - terms.slippage(price);
    }

    private void send(OwnOrder order, Offer offer, long ticks) {
        if (!order.isMarket() || order.terms.isBracket()) {
            book.print(last);
            orders.withdrawUnfilledStops();
        }
        core.priced(holding, book.inCore(last));
        core.tellPrices();
        matching = offer;
        long offered = offer.exists() ? Math.clamp(wanted(order, offer, ticks), 1, offer.left) : 0;
        if (offer.exists()) {
            book.place(!order.isBuy(), ticks, offered, TimeInForce.GTC);
        }
        crossesItself = !offer.exists();
        orders.send(order, offered, /* mayWait= */ true);
        crossesItself = false;
        orders.withdrawUnfilledStops();
        if (offer.exists()) {
            book.clear();
        }
    }

    /** The core takes the quantity for an amount from the book. So a market order that needs more gets one here. */
    private long wanted(OwnOrder order, Offer offer, long ticks) {
        if (order.remaining > 0 || order.terms.amount() == 0) {
            return order.remaining > 0 ? order.remaining : holding.closable(order.isBuy());
        }
        long lots = orders.lotsForAmount(order, ticks);
        if (order.isMarket() && lots > offer.left) {
            order.remaining = lots;
            order.set(OrderField.AMOUNT, 0);
        }
        return lots;
    }

    /** A recorded price without a size offers an unlimited quantity. */
    private Offer offer(long price, long size) {
        return new Offer(price, size, size == 0 ? UNLIMITED : grid.sizes().whole(size));
    }

    /**
     * With bars, a command takes effect at the next open, because it is unknown which prices of the bar came after it.
     */
    @Override
    public void execute(Runnable command) {
        if (barLength != 0) {
            deferred.add(command);
        } else {
            command.run();
            settleWithQuotes();
        }
    }

    /** A stop that answers a fill at the open protects the position in that bar, whose extremes come later. */
    @Override
    public void execute(Runnable placing, OwnOrder order) {
        long sent = broker.now() / MICROS - terms.latency().toMillis();
        boolean protects = (order.sleeps() || order.terms.isOco()) && holding.closable(order.isBuy()) > 0;
        if (protects && deferred.isEmpty() && broker.now() < barClose() && sent <= nextBarEnd - barLength) {
            placing.run();
            settleWithQuotes();
        } else {
            execute(placing);
        }
    }

    /** Carries out the commands that have waited for a bar. */
    void resume() {
        for (Runnable command : deferred) {
            command.run();
            settleWithQuotes();
        }
        deferred.clear();
    }

    /** The order enters the core with the next {@link #settle}, unless the file cannot tell what it would do. */
    @Override
    public void enter(OwnOrder order) {
        TimeInForce time = order.terms.timeInForce();
        if (ended) {
            orders.refuse(order, RejectReason.INSTRUMENT_DELISTED);
        } else if (time == TimeInForce.GFA || (time == TimeInForce.CLS && barLength < DAY_BAR)) {
            orders.refuse(order, RejectReason.PHASE_REFUSES_ORDER_TYPE);
        } else if (grid.offset() != 0 && order.terms.trailingBps() != 0) {
            orders.refuse(order, RejectReason.INVALID_TRAIL);
        } else if (grid.offset() != 0 && (order.terms.amount() | order.terms.get(OrderField.FUNDS)) != 0) {
            orders.refuse(order, RejectReason.INVALID_ORDER_AMOUNT);
        }
    }

    @Override
    public long offset() {
        return grid.offset();
    }

    /** In a market of files the core is always open, so the calendar of the backtest says when a day ends. */
    @Override
    public NewOrder.Builder forCore(OwnOrder order, NewOrder.Builder rest) {
        if (order.terms.isForAuction()) {
            rest.timeInForce(TimeInForce.IOC);
        } else if (order.terms.timeInForce() == TimeInForce.DAY && !order.isMarket()) {
            if (order.dayEnd == 0) {
                order.dayEnd = endOfDay(Math.max(broker.now() / MICROS + 1, nextBarEnd) - 1) * MICROS;
            }
            rest.timeInForce(TimeInForce.GTD).set(OrderField.EXPIRE_TIME, order.dayEnd);
        }
        return rest;
    }

    @Override
    public void traded(long lots) {
        if (barLength == 0 && !ended) {
            broker.account().advance(broker.now() / MICROS);
        }
        matching.left -= matching.left == UNLIMITED ? 0 : lots;
        core.priced(holding, book.inCore(last));
    }

    /**
     * A market order waits until it is filled, and a stop that has just triggered has not met an offer yet. A
     * self-trade only counts if the order was about to rest. Otherwise it happens only because the book has no other
     * orders in between.
     */
    @Override
    public boolean keeps(OwnOrder order, CancelReason reason) {
        if (reason == CancelReason.SELF_TRADE) {
            return !crossesItself;
        }
        boolean waits = order.isMarket() && !order.terms.isForAuction() && order.terms.get(OrderField.FUNDS) == 0;
        boolean unfilled = reason == CancelReason.UNFILLED || reason == CancelReason.PRICE_COLLAR;
        return unfilled && !ended && (waits || (order.triggered && !order.enteredTriggered));
    }
}
