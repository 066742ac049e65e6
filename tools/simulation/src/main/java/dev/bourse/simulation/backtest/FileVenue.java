package dev.bourse.simulation.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Matches the strategy's orders against the recorded prices of one instrument in the core. A file has no orders, so the
 * book holds only the strategy's orders, and a market offer exists only while it is being matched. While the strategy
 * has no orders, the core gets no commands.
 *
 * <p>An order that would take liquidity waits outside until the file shows some. What is left of it leaves the core
 * again, because it would otherwise rest at a limit at which nobody has traded. Prices are in the units of the file,
 * and times are milliseconds.
 */
final class FileVenue implements OrderRoute {
    /** A trade outside a quote that is older than this shows a gap in the recorded quotes. */
    private static final long STALE_MILLIS = 60_000;
    /** A bar of at least this length counts as daily, so its close is the close of the day. */
    private static final long DAY_BAR = Duration.ofHours(6).toMillis();
    /** Enough rounds for an entry, its exit, and an order that had to make way for them. */
    private static final int MAX_ROUNDS = 4;

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final long MICROS = 1_000;

    private final RecordedInstrument recorded;
    private final FileBook.Grid grid;
    private final FileBook book;
    private final Broker broker;
    private final TradingCalendar calendar;
    private final Holding holding;
    private final List<OwnOrder> open;
    private final List<Runnable> deferred = new ArrayList<>(0);
    private Offer bid = Offer.none();
    private Offer ask = Offer.none();
    private Offer bar = Offer.none();
    private Offer matching = Offer.none();
    private @Nullable BigDecimal fillPrice;
    private Map.@Nullable Entry<Long, BigDecimal> dividend;
    private boolean crossesItself;
    private boolean priced;
    private boolean quoted;
    private long barLength;
    private long nextBarEnd = Long.MIN_VALUE;
    private long quotedAt;
    private long last;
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

    FileVenue(RecordedInstrument recorded, FileBook.Grid grid, FileBook book, Broker broker, TradingCalendar calendar) {
        this.recorded = recorded;
        this.dividend = recorded.dividends().firstEntry();
        this.grid = grid;
        this.book = book;
        this.broker = broker;
        this.calendar = calendar;
        int id = broker.instrumentId(recorded.instrument().symbol());
        this.holding = broker.account().holding(id);
        this.open = broker.orders().of(id);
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

    /** Sets the account's price. */
    void mark(long price) {
        broker.account().mark(holding, decimal(price));
    }

    /** A price of 0 is a mistake of the file, unless the instrument also has prices below 0. */
    boolean isPrice(long price) {
        return price != 0 || grid.offset() != 0;
    }

    /** Pays the dividends up to a time for each unit that the account has now. A short position owes them. */
    void payDividends(long time) {
        while (dividend != null && dividend.getKey() <= time) {
            BigDecimal amount = dividend.getValue();
            broker.account().change(holding, () -> holding.dividend(amount));
            dividend = recorded.dividends().higherEntry(dividend.getKey());
        }
    }

    /** A split ends all quotes, because their prices are those of the old shares. */
    void split(long newShares, long oldShares) {
        bid = Offer.none();
        ask = Offer.none();
        last = Math.round((double) last * (double) oldShares / (double) newShares);
    }

    /** A quote that repeats price and size does not bring back what the strategy has taken. */
    void quote(long time, long price, long size, int flags) {
        if (barLength != 0) {
            return;
        }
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
            fillResting(ask, true, ticks(ask.price, true));
            fillResting(bid, false, ticks(bid.price, false));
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
        broker.account().mark(holding, price);
        broker.account().measure();
        moveTo(price.movePointRight(recorded.instrument().priceDecimals()).longValue());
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
        if (time - quotedAt > STALE_MILLIS && (price < bid.price || price > ask.price)) {
            quoted = false;
        }
        boolean opensDay = opensDay(time);
        moveTo(price);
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

    /** If the open has gapped past a resting order, that order trades at the opening price, as in an auction. */
    void openBar(long price, long volume) {
        boolean opensDay = opensDay(nextBarEnd - 1);
        moveTo(price);
        boolean limited = volume >= 0 && recorded.hasVolume();
        bar = new Offer(price, 0, limited ? volume / grid.lot() : UNLIMITED);
        if (hasOrders()) {
            if (opensDay) {
                auction(TimeInForce.OPG, bar);
            }
            fillPrice = decimal(price);
            fillResting(bar, true, ticks(price, true));
            fillResting(bar, false, ticks(price, false));
            fillPrice = null;
            printLast();
            settle(bar, bar);
        }
    }

    /**
     * Goes from the open to both extremes and then to the close, and stops wherever an own order has its price. A file
     * does not say which extreme came first, so the price goes against the position first. Without a position it goes
     * up first if a buy waits, so that no profit is taken that may have come before the entry.
     */
    void walk(ClosedBar closed) {
        boolean sawLow = last <= closed.low();
        boolean sawHigh = last >= closed.high();
        while (!sawLow || !sawHigh) {
            int held = holding.position().signum();
            boolean lowFirst = held > 0 || (held == 0 && open.stream().noneMatch(OwnOrder::isBuy));
            stepToward(sawHigh || (!sawLow && lowFirst) ? closed.low() : closed.high());
            sawLow |= last == closed.low();
            sawHigh |= last == closed.high();
        }
        while (last != closed.close()) {
            stepToward(closed.close());
        }
        auction(TimeInForce.CLS, bar);
    }

    void closeBar(long close) {
        moveTo(close);
        mark(close);
    }

    private void stepToward(long goal) {
        boolean down = goal < last;
        long next = goal;
        for (OwnOrder order : open) {
            long ticks = order.isBuy() != down ? order.stopPrice() : order.sleeps() ? 0 : order.terms.price();
            if (ticks != 0 && Math.abs(ticks) < Long.MAX_VALUE / grid.tick() - 1) {
                long beyond = order.isBuy() != down ? 0 : down ? -1 : 1;
                long level = ticks * grid.tick() + beyond;
                next = (down ? level < last && level > next : level > last && level < next) ? level : next;
            }
        }
        moveTo(next);
        bar.price = next;
        fillBeyond(bar);
        mark(next);
        printLast();
        settle(bar, bar);
        broker.account().measure();
    }

    private void moveTo(long price) {
        last = price;
        priced = true;
    }

    private boolean opensDay(long time) {
        if (time < dayEnd) {
            return false;
        }
        dayEnd = endOfDay(time);
        return true;
    }

    private long endOfDay(long time) {
        return calendar.day(Instant.ofEpochMilli(time)).end().toEpochMilli();
    }

    private void printLast() {
        if (priced && open.stream().anyMatch(OwnOrder::isInCore)) {
            book.print(Math.floorDiv(last + grid.tick() / 2, grid.tick()));
        }
    }

    /** A resting order is last in its queue, so only a price beyond its limit fills it. */
    private void fillBeyond(Offer offer) {
        fillResting(offer, true, Math.floorDiv(offer.price, grid.tick()) + 1);
        fillResting(offer, false, Math.ceilDiv(offer.price, grid.tick()) - 1);
    }

    private void fillResting(Offer offer, boolean buys, long ticks) {
        if (offer.left > 0 && book.restsAt(buys, ticks)) {
            long wanted = open.stream()
                    .filter(order -> order.isBuy() == buys && order.isInCore() && order.reaches(ticks))
                    .mapToLong(order -> order.remaining)
                    .sum();
            matching = offer;
            book.place(!buys, ticks, Math.min(offer.left, wanted), TimeInForce.IOC);
            withdrawTakers();
        }
    }

    private void auction(TimeInForce kind, Offer offer) {
        for (OwnOrder order : List.copyOf(open)) {
            if (order.terms.timeInForce() == kind && !meet(order, offer)) {
                broker.orders().end(order, OrderStatus.Event.CANCELLED, OwnOrders.wireName(CancelReason.UNFILLED));
            }
        }
    }

    private void settleWithQuotes() {
        if (hasOrders()) {
            boolean valid = quoted && !isCrossed();
            settle(valid ? bid : Offer.none(), valid ? ask : Offer.none());
        }
    }

    /** Sends the orders that wait outside the core into it, if they can trade or rest. */
    private void settle(Offer buyer, Offer seller) {
        boolean sent = true;
        for (int round = 0; sent && hasOrders(); round++) {
            sent = false;
            withdrawTakers();
            for (OwnOrder order : round < MAX_ROUNDS ? List.copyOf(open) : List.<OwnOrder>of()) {
                // An earlier order in this round may have ended this order.
                if (!order.isInCore() && !order.terms.isForAuction() && open.contains(order)) {
                    broker.orders().triggerOutside(order, Math.floorDiv(last + grid.tick() / 2, grid.tick()));
                    sent |= meet(order, order.isBuy() ? seller : buyer);
                }
            }
        }
    }

    /** Withdraws newly placed, changed or triggered orders whose limit crosses the market, since they must not rest. */
    private void withdrawTakers() {
        broker.orders().followPositions();
        for (OwnOrder order : List.copyOf(open)) {
            if (order.isInCore() && order.fresh && isMarketable(order)) {
                broker.orders().withdraw(order);
            }
            order.fresh = false;
        }
    }

    /** Whether an order reaches the opposite quote, or the last price if there are no quotes. */
    private boolean isMarketable(OwnOrder order) {
        Offer opposite = order.isBuy() ? ask : bid;
        return (!quoted || opposite.exists()) && order.reaches(ticks(quoted ? opposite.price : last, order.isBuy()));
    }

    /** Returns false if the order must wait for another offer. */
    private boolean meet(OwnOrder order, Offer offer) {
        long ticks = ticks(offer.price, order.isBuy());
        boolean takes = offer.exists() && order.reaches(ticks);
        boolean postOnly = order.terms.get(OrderField.POST_ONLY) != 0 && !order.accepted;
        if (!offer.exists() && postOnly && priced && isMarketable(order)) {
            broker.orders().refuse(order, RejectReason.WOULD_TRADE);
            return true;
        }
        if (offer.exists() ? takes && offer.left == 0 : !priced || order.isImmediate() || isMarketable(order)) {
            return false;
        }
        long limit = order.terms.price() != 0 ? order.terms.price() : order.stopPrice();
        BigDecimal price = takes || limit == 0
                ? decimal(takes ? offer.price : last)
                : holding.instrument().price(limit);
        if (takes && order.remaining == 0 && order.isMarket() && price.signum() != 0) {
            order.remaining = broker.orders().lotsForAmount(order, price);
            order.set(OrderField.AMOUNT, 0);
        }
        if (broker.orders().afford(order, price)) {
            send(order, takes ? offer : Offer.none(), ticks);
        }
        return true;
    }

    private void send(OwnOrder order, Offer offer, long ticks) {
        if (priced && (!order.isMarket() || order.terms.isBracket())) {
            book.print(Math.floorDiv(last + grid.tick() / 2, grid.tick()));
        }
        matching = offer;
        if (offer.exists()) {
            long wanted = order.remaining > 0 ? order.remaining : order.terms.amount() / Math.max(1, Math.abs(ticks));
            fillPrice = decimal(offer.price);
            book.place(!order.isBuy(), ticks, Math.clamp(wanted, 1, offer.left), TimeInForce.GTC);
        }
        crossesItself = !offer.exists();
        broker.orders().send(order);
        crossesItself = false;
        if (offer.exists()) {
            fillPrice = null;
            book.clear();
        }
        broker.orders().followPositions();
    }

    /** Rounds a recorded price to ticks against the order: up for a buy, down for a sell. */
    private long ticks(long price, boolean buy) {
        return buy ? Math.ceilDiv(price, grid.tick()) : Math.floorDiv(price, grid.tick());
    }

    private BigDecimal decimal(long price) {
        return BigDecimal.valueOf(price, recorded.instrument().priceDecimals());
    }

    /** A recorded price without a size offers an unlimited quantity. */
    private Offer offer(long price, long size) {
        return new Offer(price, size, size == 0 ? UNLIMITED : size / grid.lot());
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
        if (time == TimeInForce.GFA || (time == TimeInForce.CLS && barLength < DAY_BAR)) {
            broker.orders().refuse(order, RejectReason.PHASE_REFUSES_ORDER_TYPE);
        } else if (grid.offset() != 0 && order.terms.trailingBps() != 0) {
            broker.orders().refuse(order, RejectReason.INVALID_TRAIL);
        } else if (grid.offset() != 0 && (order.terms.amount() | order.terms.get(OrderField.FUNDS)) != 0) {
            broker.orders().refuse(order, RejectReason.INVALID_ORDER_AMOUNT);
        }
    }

    @Override
    public long offset() {
        return grid.offset();
    }

    /** In a market of files the core is always open, so the calendar of the backtest says when a day ends. */
    @Override
    public NewOrder.Builder forCore(OwnOrder order) {
        NewOrder.Builder rest = order.rest();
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
    public BigDecimal traded(BigDecimal inCore, long lots) {
        if (barLength == 0) {
            broker.account().advance(broker.now() / MICROS);
        }
        matching.left -= matching.left == UNLIMITED ? 0 : lots;
        return fillPrice == null ? inCore : fillPrice;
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
        return reason == CancelReason.UNFILLED && (waits || (order.triggered && !order.enteredTriggered));
    }
}
