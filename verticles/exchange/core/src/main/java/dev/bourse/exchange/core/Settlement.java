package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.CancelReason;
import dev.bourse.exchange.matching.MatchListener;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderView;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.RejectReason;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.market.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Receives the events of the books, moves money and shares accordingly, and writes the outputs. {@link #begin} sets the
 * current book. The {@code user} value in a book is the number of the order in {@link OrderRecords}. Not thread-safe.
 */
final class Settlement implements MatchListener {
    private final CoreState state;
    private final OrderRecords orders;
    private final OrderMoney money;
    private final OrderOutputs outputs;
    private final MarketOutputs marketOutputs;
    private final OptionOutputs optionOutputs;
    private final IncomingOrder incoming = new IncomingOrder();

    private @Nullable CoreInstrument current;
    private dev.bourse.exchange.protocol.@Nullable CancelReason cancelReason;
    private long matches;
    private long auctionPrice;
    private long auctionQuantity;

    Settlement(CoreState state, OrderMoney money) {
        this.state = state;
        this.money = money;
        orders = state.orders;
        outputs = new OrderOutputs(state.numbering, orders);
        marketOutputs = new MarketOutputs(state.numbering);
        optionOutputs = new OptionOutputs(state.numbering);
    }

    /** Returns the description of the next order or change. Set it before the book is called. */
    IncomingOrder incoming() {
        return incoming;
    }

    /** Sets the instrument whose book is called next. Cancelled orders get the book's own reason. */
    void begin(CoreInstrument instrument) {
        current = instrument;
        cancelReason = null;
        if (instrument.indexMember != null) {
            instrument.indexMember.beforeTrades(instrument.book.guard().market());
        }
    }

    /** Sets the instrument whose book is called next, and the reason for orders that it cancels on request. */
    void begin(CoreInstrument instrument, dev.bourse.exchange.protocol.CancelReason reason) {
        current = instrument;
        cancelReason = reason;
    }

    /** Cancels an order of the current book for a reason of the core. */
    void cancel(long orderId, int accountId, dev.bourse.exchange.protocol.CancelReason reason) {
        var before = cancelReason;
        cancelReason = reason;
        instrument().book.cancel(orderId, accountId);
        cancelReason = before;
    }

    /** Returns the id of the last match, or 0. */
    long lastMatch() {
        return matches;
    }

    /** Leaves out the ids of this many matches. */
    void skipIds(long skipped) {
        matches += skipped;
    }

    void transfer(Snapshot snapshot) {
        matches = snapshot.number("matches", matches);
    }

    @Override
    public void accepted(OrderView order) {
        OrderIntent intent = incoming.intent();
        int number = incoming.record(state, instrument());
        money.open(number, incoming.held(), intent.quantity);
        state.keyRisk.accepted(number);
        if (isWatched(number) || intent.sellsShort()) {
            state.shortPositions.accepted(instrument(), number, intent);
        }
        outputs.accepted(intent, incoming.clientOrderId(), order.orderId(), incoming.held());
        if (intent.hasOptions) {
            state.contingent.accepted(instrument(), number, intent);
            optionOutputs.optionsSet(order.orderId(), intent.options, intent.suspended);
        }
        changedPosition(number);
    }

    /** Does nothing, because the command that called the book reports the rejection. */
    @Override
    public void rejected(long orderId, long accountId, RejectReason reason) {}

    @Override
    public void matched(OrderView taker, OrderView maker, long price, long quantity) {
        matches++;
        CoreInstrument instrument = instrument();
        instrument.trades.add(matches, price);
        long value = money.valueOfFill(instrument, (taker.side() == Side.BUY ? taker : maker).user(), price, quantity);
        long takerFee = state.fees.charge(taker.user(), value, Liquidity.TAKER, 0);
        long makerFee = state.fees.charge(maker.user(), value, Liquidity.MAKER, takerFee);
        trade(instrument, taker, price, quantity, value, takerFee, Liquidity.TAKER);
        trade(instrument, maker, price, quantity, value, makerFee, Liquidity.MAKER);
    }

    @Override
    public void auctionMatched(OrderView buy, OrderView sell, long price, long quantity) {
        matches++;
        auctionPrice = price;
        auctionQuantity += quantity;
        CoreInstrument instrument = instrument();
        instrument.trades.add(matches, price);
        long value = money.valueOfFill(instrument, buy.user(), price, quantity);
        long buyFee = state.fees.charge(buy.user(), value, Liquidity.AUCTION, 0);
        long sellFee = state.fees.charge(sell.user(), value, Liquidity.AUCTION, 0);
        trade(instrument, buy, price, quantity, value, buyFee, Liquidity.AUCTION);
        trade(instrument, sell, price, quantity, value, sellFee, Liquidity.AUCTION);
    }

    @Override
    public void rested(OrderView order, long displayed) {
        outputs.rested(order.user(), order.price(), displayed, order.remaining(), false);
    }

    @Override
    public void stopped(OrderView order, long stopPrice) {}

    @Override
    public void triggered(OrderView order, long stopPrice) {
        if (orders.hasOptions(order.user())) {
            state.contingent.triggered(instrument(), order.user());
        }
        outputs.triggered(order.user());
    }

    @Override
    public void replenished(OrderView order, long displayed) {
        outputs.rested(order.user(), order.price(), displayed, order.remaining(), true);
    }

    /** Does nothing, because the core replaces orders and never reduces them. */
    @Override
    public void reduced(OrderView order, long by) {}

    @Override
    public void replaced(OrderView order, boolean keptPriority) {
        int number = order.user();
        long remaining = order.remaining();
        state.termChanges.replaced(instrument(), number);
        if (orders.hasOptions(number)) {
            state.contingent.replaced(instrument(), number, remaining, incoming.stopPriceAfter());
        }
        money.change(instrument(), number, order.price(), incoming.remainingBefore(), remaining);
        state.keyRisk.replaced(number, remaining, incoming.isAutomatic());
        changedPosition(number);
        if (isWatched(number)) {
            state.shortPositions.replaced(instrument(), number, remaining, incoming);
        }
        outputs.replaced(
                number, order.price(), remaining, keptPriority, state.contingent.isSuspended(number), incoming);
    }

    @Override
    public long affordable(OrderView buy, long price) {
        long paid = instrument().book.grid().floor(money.affordable(instrument(), buy.user(), buy.remaining(), price));
        return paid == 0 ? OrderBook.NO_PRICE : paid;
    }

    @Override
    public void changedAutomatically(OrderView order) {
        boolean phaseRequested = incoming.takePhaseRequest();
        incoming.replace(
                order.remaining(), state.store.filled(order.user()) + order.remaining(), 0, /* byCore= */ true);
        replaced(order, false);
        if (phaseRequested) {
            incoming.changePhase();
        }
    }

    @Override
    public void cancelled(OrderView order, CancelReason reason) {
        int number = order.user();
        long quantity = order.remaining();
        money.release(number, quantity);
        changedPosition(number);
        if (isWatched(number)) {
            state.shortPositions.reduced(instrument(), number, quantity, 0);
        }
        var requested = cancelReason;
        var reported = requested != null && reason == CancelReason.REQUESTED ? requested : ProtocolReasons.of(reason);
        outputs.cancelled(number, quantity, state.store.filled(number), orders.price(number), reported);
        end(number);
    }

    @Override
    public void referenceMoved(long from, long to) {
        marketOutputs.bandsSet(instrument(), from == OrderBook.NO_PRICE ? 0 : from);
    }

    @Override
    public void phaseChanged(Phase from, Phase to) {
        int instrumentId = instrument().id;
        if (from.collects() && !to.collects() && to != Phase.HALTED) {
            marketOutputs.uncrossed(instrumentId, auctionPrice, auctionQuantity);
        }
        auctionPrice = 0;
        auctionQuantity = 0;
        state.markets.phaseChanged(instrument(), to);
        state.phases.changed(instrument(), to);
        if (to == Phase.CLOSED) {
            state.shorts.closed(instrument());
        }
        if (instrument().hasTriggers()) {
            instrument().triggers().repeatLastTrade(instrument().book);
        }
        boolean byBand = !incoming.takePhaseRequest();
        marketOutputs.phaseChanged(instrumentId, dev.bourse.exchange.protocol.Phase.get((short) to.code()), byBand);
    }

    private void trade(
            CoreInstrument instrument,
            OrderView view,
            long price,
            long lots,
            long value,
            long fee,
            Liquidity liquidity) {
        int order = view.user();
        long remaining = view.remaining();
        boolean buy = view.side() == Side.BUY;
        assert lots > 0 && (buy ? -fee : fee) <= value : "a trade has a quantity, and no fee turns its payment round";
        assert orders.price(order) == 0 || (buy ? price <= orders.price(order) : price >= orders.price(order))
                : "no order trades beyond its limit";
        long baseUnits = lots * instrument.lotBaseUnits;
        if (buy) {
            money.buy(instrument, order, lots, baseUnits, value + fee, remaining);
        } else {
            money.sell(order, lots, baseUnits, value - fee);
        }
        state.balances.receive(instrument.feeBalance, fee);
        state.keyRisk.traded(order, lots, value);
        if (instrument.indexMember != null) {
            state.breaker.traded(instrument.indexMember, price);
        }
        if (isWatched(order)) {
            state.shortPositions.reduced(instrument, order, lots, price);
        }
        if (state.exposures.ofFirm(orders.exposure(order)) != Exposures.NONE) {
            state.firmRisk.traded(instrument, order, lots, value, fee);
        }
        outputs.executed(matches, order, price, lots, remaining, value, fee, buy, liquidity);
        changedPosition(order);
        if (instrument.hasTriggers()) {
            instrument.triggers().executed(price);
            if (orders.hasOptions(order)) {
                state.contingent.executed(order, lots);
            }
        }
        if (remaining == 0) {
            end(order);
        }
    }

    private void changedPosition(int order) {
        if (state.exits.exist()) {
            state.exits.changed(orders.account(order), instrument().baseAssetId);
        }
    }

    private boolean isWatched(int order) {
        return state.accounts.isWatched(orders.account(order));
    }

    private void end(int order) {
        assert orders.held(order) == 0 : "an order that has ended holds nothing";
        if (orders.hasFlag(order, OrderRecords.EXPIRES)) {
            state.expiries.ended();
        }
        if (orders.hasOptions(order)) {
            state.contingent.ended(instrument(), order);
        }
        money.ended(order);
        state.keyRisk.ended(order);
        state.exposures.addOrders(orders.exposure(order), -1);
        orders.remove(order);
    }

    private CoreInstrument instrument() {
        CoreInstrument instrument = current;
        if (instrument == null) {
            throw new IllegalStateException("no instrument is set, begin() must be called before the book");
        }
        return instrument;
    }
}
