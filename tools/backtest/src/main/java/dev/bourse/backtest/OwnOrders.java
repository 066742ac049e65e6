package dev.bourse.backtest;

import dev.bourse.backtest.BacktestListener.FillKind;
import dev.bourse.backtest.OrderStatus.Event;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderListener;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.BrokenRule;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The strategy's orders that have reached the market. This class sends them to the core, which decides about them, and
 * turns the core's outputs into events and into fills of the account.
 */
final class OwnOrders extends OutputObserver implements OrderListener {
    private static final long MICROS = 1_000;
    /** A target that is reduced by less than this share gives no warning, because any small price rise causes that. */
    private static final double NOTABLE_CUT = 0.1;

    /** The search for what an account can afford begins with an order that is smaller by one part in this many. */
    private static final int FIRST_CUT = 500;
    /** The reasons of cancellations that a strategy does not expect. */
    private static final Set<CancelReason> IMPOSED =
            Set.of(CancelReason.LIQUIDATION, CancelReason.INSUFFICIENT_MARGIN, CancelReason.CORPORATE_ACTION);

    private final SimulatedExchange exchange;
    private final CoreAccount core;
    private final BacktestTerms terms;
    private final TradingAccount account;
    private final BacktestListener listener;
    private final IntFunction<OrderRoute> routes;
    private final List<List<OwnOrder>> byInstrument = new ArrayList<>();
    private final Map<Long, OwnOrder> byNumber;
    private final List<OwnOrder> unfilledStops = new ArrayList<>();
    private final Map<Long, OwnOrder> byCoreId = new HashMap<>();
    /** The brackets that have traded in the present command, for the exits that follow. */
    private final Map<Long, OwnOrder> brackets = new HashMap<>();

    private final Map<String, Long> refusals = new TreeMap<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private @Nullable OwnOrder placing;
    private @Nullable OwnOrder replacing;
    /** The extra terms of the latest replace. The core answers each replace before the next is sent. */
    private OrderChange asked = OrderChange.NONE;

    /** An order that the core has placed, until its options follow. */
    private @Nullable NewOrder ofCore;

    private long bracketsOf;
    private long numbers;
    private long cut;
    private long liquidations;
    /** The answer to the latest order, if the core has refused it. */
    private @Nullable Refusal refusal;

    private record Refusal(RejectReason reason, Optional<BrokenRule> rule) {
        boolean lacksCover() {
            return reason == RejectReason.INSUFFICIENT_MARGIN || reason == RejectReason.INSUFFICIENT_SHARES;
        }
    }

    OwnOrders(
            SimulatedExchange exchange,
            CoreAccount core,
            BacktestTerms terms,
            TradingAccount account,
            BacktestListener listener,
            Map<Long, OwnOrder> byNumber,
            IntFunction<OrderRoute> routes) {
        this.exchange = exchange;
        this.core = core;
        this.terms = terms;
        this.account = account;
        this.listener = listener;
        this.byNumber = byNumber;
        this.routes = routes;
        exchange.instruments().forEach(instrument -> byInstrument.add(new ArrayList<>(0)));
    }

    long nextNumber() {
        return ++numbers;
    }

    /** The open orders of an instrument, oldest first. The list is a live view. */
    List<OwnOrder> of(int instrumentId) {
        return byInstrument.get(instrumentId - 1);
    }

    void arrive(OwnOrder order) {
        add(order);
        routes.apply(order.instrumentId()).enter(order);
    }

    /** Cancels the earlier targets, and resizes this one to what is missing now. */
    void arriveAsTarget(OwnOrder target) {
        List<OwnOrder> open = of(target.instrumentId());
        open.stream().filter(order -> order.isTarget).toList().forEach(order -> cancel(order, CancelReason.REQUESTED));
        long missing = Math.subtractExact(target.targetLots, expectedLots(holding(target)));
        if (missing == 0) {
            end(target, Event.CANCELLED, "target-reached");
            return;
        }
        if (missing != (target.isBuy() ? target.remaining : -target.remaining)) {
            target.terms = atMarket(target.instrumentId(), missing)
                    .set(OrderField.SELL_SHORT, missing < 0 ? 1 : 0)
                    .build();
            changed(target, 0, Math.abs(missing), 0);
        }
        arrive(target);
    }

    /** The position once the open market orders have traded. */
    private long expectedLots(Holding holding) {
        long position = holding.lots(holding.position());
        for (OwnOrder order : of(holding.id())) {
            if (order.terms.type() == OrderType.MARKET) {
                long lots = order.terms.closesPosition() ? holding.closable(order.isBuy()) : order.remaining;
                position += order.isBuy() ? lots : -lots;
            }
        }
        return position;
    }

    private void add(OwnOrder order) {
        holding(order).countOrder();
        of(order.instrumentId()).add(order);
        byNumber.put(order.number, order);
    }

    /** Adds the order that closes the position in an instrument that has ended. */
    OwnOrder settlement(Holding holding) {
        NewOrder closing = atMarket(holding.id(), -holding.lots(holding.position()))
                .set(OrderField.REDUCE_ONLY, 1)
                .build();
        OwnOrder order = new OwnOrder(nextNumber(), 0, closing, Optional.empty());
        order.settles = true;
        add(order);
        return order;
    }

    /** A market order, which sells if the lots are negative. */
    static NewOrder.Builder atMarket(int instrumentId, long lots) {
        return NewOrder.of(instrumentId)
                .side(lots > 0 ? Side.BUY : Side.SELL)
                .type(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .quantity(Math.abs(lots));
    }

    /** Closes a position at a price of 0, at which no book can trade. */
    void writeOff(OwnOrder order) {
        core.forgive(holding(order));
        fill(order, order.remaining, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, FillKind.SETTLEMENT);
    }

    /** The lots that the amount of an order is worth at a price in ticks, without its fee. */
    long lotsForAmount(OwnOrder order, long ticks) {
        return holding(order)
                .currency()
                .amount(order.terms.amount())
                .divide(value(holding(order), Math.max(1, ticks), 1), 0, RoundingMode.DOWN)
                .longValue();
    }

    /**
     * Puts what is left of an order into the core. If the core finds it too large for the account, a target or an order
     * that it has accepted before gets smaller, and any other order ends.
     *
     * @param offered the lots that a file offers to it, or 0 if it is to rest
     * @param mayWait whether it gets another chance once the sale of another instrument has freed credit
     */
    void send(OwnOrder order, long offered, boolean mayWait) {
        if (order.accepted && order.isExit() && !shrinkToPosition(order)) {
            return;
        }
        prepare(order, offered);
        Refusal refused = submit(order, order.remaining, /* dryRun= */ false);
        boolean lacksCover = refused != null && refused.lacksCover();
        order.waits = lacksCover && mayWait && awaitsSale(order);
        if (lacksCover && (order.isTarget || order.accepted)) {
            long lots = affordable(order);
            if (!order.isMarket() || !(order.waits || (offered > 0 && lots >= offered))) {
                cutTo(order, lots);
            }
            if (lots > 0) {
                refused = submit(order, lots, /* dryRun= */ false);
            } else if (order.accepted && order.isTarget && !order.waits) {
                end(order, Event.CANCELLED, wireName(CancelReason.INSUFFICIENT_MARGIN));
                refused = null;
            }
        } else if (holding(order).closable(order.isBuy()) > 0) {
            // Two such orders would wait for each other.
            order.waits = false;
        }
        core.charge(terms.fees().in(holding(order).currency(), /* withMinimum= */ true));
        if (refused != null && !order.waits) {
            refuse(order, refused.reason(), refused.rule());
        }
    }

    /** The core cannot adjust an exit while that waits outside. Returns whether it is still open. */
    private boolean shrinkToPosition(OwnOrder exit) {
        long lots = holding(exit).closable(exit.isBuy());
        if (lots == 0) {
            end(exit, Event.CANCELLED, wireName(CancelReason.POSITION_CLOSED));
        } else if (lots < exit.remaining) {
            changed(exit, exit.terms.price(), lots, 0);
        }
        return lots > 0;
    }

    /** Provides the shares for a short sale, and the fees. An order pays its minimum only when it first trades. */
    private void prepare(OwnOrder order, long offered) {
        Holding holding = holding(order);
        long price = exchange.view().priced(holding.id()).marketPrice();
        if (order.terms.sellsShort()) {
            core.supply(Accounts.EXCHANGE, holding, Math.max(order.remaining, 2 * lotsForAmount(order, price)));
        }
        long lots = order.filled + (offered == 0 ? order.remaining : Math.min(offered, order.remaining));
        boolean paid = order.filled > 0
                && !order.terms.isBracket()
                && terms.fees().minimumCovers(holding.instrument().quantity(lots), unitPrice(holding));
        core.charge(paid || order.settles ? FeeSchedule.FREE : terms.fees().in(holding.currency(), order.filled == 0));
        core.finishWork();
    }

    private @Nullable Refusal submit(OwnOrder order, long lots, boolean dryRun) {
        OrderRoute route = routes.apply(order.instrumentId());
        NewOrder rest = shifted(route.forCore(order, order.rest(lots)).build(), route.offset());
        order.filledBefore = order.filled;
        order.enteredTriggered = order.triggered;
        placing = order;
        refusal = null;
        exchange.send(dryRun ? rest.dryRun(0, CoreAccount.ID) : rest.command(0, CoreAccount.ID));
        placing = null;
        return refusal;
    }

    /** Asks the core for the most lots that it accepts of an order that it has refused. */
    private long affordable(OwnOrder order) {
        long accepted = 0;
        long refused = order.remaining;
        // Most orders lack only their fee.
        long lots = refused - Math.ceilDiv(refused, FIRST_CUT);
        for (; refused - accepted > 1; lots = accepted + (refused - accepted) / 2) {
            boolean accepts = submit(order, lots, /* dryRun= */ true) == null;
            accepted = accepts ? lots : accepted;
            refused = accepts ? refused : lots;
        }
        return accepted;
    }

    private void cutTo(OwnOrder order, long lots) {
        cut += order.remaining - lots > NOTABLE_CUT * (double) (order.filled + order.remaining) ? 1 : 0;
        order.waits = false;
        order.remaining = lots;
        order.set(OrderField.QUANTITY, order.filled + lots);
    }

    private boolean awaitsSale(OwnOrder order) {
        return byNumber.values().stream()
                .anyMatch(other -> other.instrumentId() != order.instrumentId()
                        && other.isMarket()
                        && other.terms.timeInForce() != TimeInForce.CLS
                        && holding(other).closable(other.isBuy()) > 0);
    }

    /** Converts the orders that are not in the core, which converts the others. */
    void split(int instrumentId, Adjustment split) {
        for (OwnOrder order : List.copyOf(byNumber.values())) {
            if (order.instrumentId() != instrumentId) {
                continue;
            }
            order.filledBefore = split.quantity(order.filledBefore);
            if (order.isInCore()) {
                continue;
            }
            long lots = split.quantity(order.remaining);
            order.filled = split.quantity(order.filled);
            order.targetLots = Long.signum(order.targetLots) * split.quantity(Math.abs(order.targetLots));
            order.terms = OwnOrder.converted(order.terms, split);
            if (lots > 0) {
                changed(order, order.terms.price(), lots, 0);
            } else if (order.remaining > 0) {
                end(order, Event.CANCELLED, wireName(CancelReason.CORPORATE_ACTION));
            }
        }
    }

    private static NewOrder shifted(NewOrder order, long by) {
        if (by == 0) {
            return order;
        }
        NewOrder.Builder shifted = OwnOrder.copy(order);
        OrderField.ALL.stream()
                .filter(OrderField::isPrice)
                .forEach(field -> shifted.set(field, shifted(order.get(field), by)));
        return shifted.build();
    }

    private static long shifted(long price, long by) {
        return price == 0 || price == ReplaceOrderEncoder.priceNullValue() ? 0 : price + by;
    }

    /** Takes an order out of the core, but leaves it open. Returns false if it has ended in the meantime. */
    boolean withdraw(OwnOrder order) {
        core.finishWork();
        long id = order.coreId;
        if (id != 0) {
            leaveCore(order);
            exchange.send(exchange.writer().cancelOrder(0, CoreAccount.ID, id));
        }
        return byNumber.containsKey(order.number);
    }

    void cancel(OwnOrder order, CancelReason reason) {
        if (withdraw(order)) {
            end(order, Event.CANCELLED, wireName(reason));
        }
    }

    /** Ends all orders of an instrument. */
    void cancelAll(int instrumentId, CancelReason reason) {
        List.copyOf(of(instrumentId)).forEach(order -> cancel(order, reason));
    }

    /** Changes an order. 0 leaves a value unchanged. One that waits outside the core enters it for that. */
    void replace(OwnOrder order, long price, long quantity, long stopPrice, OrderChange further) {
        core.finishWork();
        if (!order.isInCore() && !order.isImmediate() && byNumber.containsKey(order.number)) {
            send(order, 0, /* mayWait= */ false);
        }
        if (!order.isInCore()) {
            boolean forAuction = order.terms.isForAuction();
            refuseChange(order, forAuction ? RejectReason.PHASE_REFUSES_ORDERS : RejectReason.UNKNOWN_ORDER);
            return;
        }
        core.supply(Accounts.EXCHANGE, holding(order), order.terms.sellsShort() ? quantity : 0);
        core.tellPrices();
        asked = further;
        replaceInCore(order, price, quantity, stopPrice, further);
    }

    private void replaceInCore(OwnOrder order, long price, long quantity, long stopPrice, OrderChange further) {
        long offset = routes.apply(order.instrumentId()).offset();
        ReplaceOrderEncoder command = writer.replace(0, CoreAccount.ID, order.coreId);
        if (price != 0) {
            command.price(price + offset);
        }
        if (quantity != 0) {
            command.quantity(quantity < 0 ? quantity : Math.max(1, quantity - order.filledBefore));
        }
        if (stopPrice != 0) {
            command.stopPrice(stopPrice + offset);
        }
        OrderChange inCore = further;
        for (OrderField field : OrderChange.TERMS) {
            inCore = field.isPrice() ? inCore.with(field, shifted(further.get(field), offset)) : inCore;
        }
        replacing = order;
        exchange.send(inCore.addTo(Arrays.copyOf(buffer.byteArray(), CommandWriter.REPLACE)));
        replacing = null;
    }

    private void changed(OwnOrder order, long price, long remaining, long stopPrice) {
        NewOrder.Builder after = OwnOrder.copy(order.terms).price(price).quantity(order.filled + remaining);
        if (stopPrice != 0 && order.terms.isOco()) {
            after.set(OrderField.OCO_LIMIT_PRICE, order.terms.ocoLimitAt(stopPrice))
                    .set(OrderField.OCO_STOP_PRICE, stopPrice);
        } else if (stopPrice != 0) {
            after.set(OrderField.STOP_PRICE, stopPrice);
        }
        order.fresh |= price != order.terms.price();
        order.terms = after.build();
        order.remaining = remaining;
        tell(order, Event.REPLACED, "");
    }

    /** Lets the stop leg of a one-cancels-other order take over outside the core, if a price in ticks reaches it. */
    void triggerOutside(OwnOrder order, long last) {
        long stop = order.stopPrice();
        if (order.accepted && order.terms.isOco() && stop != 0 && (order.isBuy() ? last >= stop : last <= stop)) {
            order.triggered = true;
            tell(order, Event.TRIGGERED, "");
            changed(order, order.terms.ocoLimitPrice(), order.remaining, 0);
        }
    }

    /**
     * Withdraws the triggered stops that the core has given a limit for lack of liquidity. They wait for the file's
     * next price.
     */
    void withdrawUnfilledStops() {
        while (!unfilledStops.isEmpty()) {
            OwnOrder stop = unfilledStops.removeFirst();
            if (stop.isInCore()) {
                withdraw(stop);
            }
        }
    }

    /** Ends an order that is not in the core. */
    void refuse(OwnOrder order, RejectReason reason) {
        refuse(order, reason, Optional.empty());
    }

    private void refuse(OwnOrder order, RejectReason reason, Optional<BrokenRule> rule) {
        if (order.accepted && reason == RejectReason.INVALID_EXPIRE_TIME) {
            end(order, Event.CANCELLED, wireName(CancelReason.EXPIRED));
        } else {
            refusals.merge("rejected as " + wireName(reason), 1L, Long::sum);
            forget(order);
            order.remaining = 0;
            listener.ordered(status(order, order.accepted ? Event.CANCELLED : Event.REJECTED, wireName(reason), rule));
        }
    }

    void refuseChange(OwnOrder order, RejectReason reason) {
        refuseChange(order, reason, Optional.empty());
    }

    private void refuseChange(OwnOrder order, RejectReason reason, Optional<BrokenRule> rule) {
        listener.ordered(status(order, Event.CHANGE_REJECTED, wireName(reason), rule));
    }

    void end(OwnOrder order, Event event, String reason) {
        forget(order);
        order.remaining = 0;
        tell(order, event, reason);
    }

    private void forget(OwnOrder order) {
        leaveCore(order);
        of(order.instrumentId()).remove(order);
        byNumber.remove(order.number);
    }

    private void leaveCore(OwnOrder order) {
        byCoreId.remove(order.coreId);
        order.coreId = 0;
        order.suspended = false;
    }

    private void tell(OwnOrder order, Event event, String reason) {
        listener.ordered(status(order, event, reason));
    }

    OrderStatus status(OwnOrder order, Event event, String reason) {
        return status(order, event, reason, Optional.empty());
    }

    private OrderStatus status(OwnOrder order, Event event, String reason, Optional<BrokenRule> rule) {
        return new OrderStatus(
                exchange.now(),
                order.number,
                order.parent,
                event,
                reason,
                order.terms,
                order.filled,
                order.remaining,
                rule);
    }

    static String wireName(Enum<?> reason) {
        return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Sentences about the orders that did not trade as they were meant to. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (liquidations > 0) {
            warnings.add("Liquidations, because the equity was below the maintenance margin: " + liquidations + ".");
        }
        refusals.forEach((reason, count) -> warnings.add("Orders " + reason + ": " + count + "."));
        if (cut > 0) {
            warnings.add("Orders reduced by more than 10% because of insufficient equity: " + cut
                    + ". See --cash and --leverage.");
        }
        return warnings;
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        if (event.accountId() != CoreAccount.ID) {
            return;
        }
        OwnOrder order = placing;
        placing = null;
        if (order == null) {
            ofCore = NewOrder.of(event);
            return;
        }
        if (!order.accepted) {
            order.set(OrderField.QUANTITY, Math.max(order.remaining, event.quantity()));
            order.set(
                    OrderField.STOP_PRICE,
                    shifted(
                            event.stopPrice(),
                            -routes.apply(order.instrumentId()).offset()));
        }
        order.remaining = order.remaining == 0 ? event.quantity() : order.remaining;
        entered(order, event.orderId());
    }

    /** The core places liquidations, and the exits of brackets. The options of an exit name its bracket. */
    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        NewOrder accepted = ofCore;
        ofCore = null;
        if (accepted != null) {
            OwnOrder bracket = event.parentId() == 0 ? null : Objects.requireNonNull(brackets.get(event.parentId()));
            long offset = routes.apply(accepted.instrumentId()).offset();
            NewOrder placed = shifted(accepted.with(event), -offset);
            OwnOrder order = bracket == null
                    ? new OwnOrder(nextNumber(), 0, placed, Optional.empty())
                    : new OwnOrder(nextNumber(), bracket.number, placed, bracket.signal);
            order.set(OrderField.PARENT_ID, 0);
            liquidations += bracket == null ? 1 : 0;
            add(order);
            entered(order, event.orderId());
        }
        find(CoreAccount.ID, event.orderId()).ifPresent(order -> order.suspended = event.suspended() == Flag.YES);
    }

    private void entered(OwnOrder order, long coreId) {
        order.coreId = coreId;
        order.fresh = true;
        byCoreId.put(coreId, order);
        if (!order.accepted) {
            order.accepted = true;
            tell(order, Event.ACCEPTED, "");
        }
    }

    @Override
    public void onRejected(RejectedDecoder event) {
        if (placing != null) {
            refusal = new Refusal(event.reason(), brokenRule(placing, event));
        } else if (replacing != null) {
            refuseChange(replacing, event.reason(), brokenRule(replacing, event));
        }
    }

    /** The prices in the core can be higher than those of the strategy, so that they stay above 0. */
    private Optional<BrokenRule> brokenRule(OwnOrder order, RejectedDecoder event) {
        long offset = routes.apply(order.instrumentId()).offset();
        return BrokenRule.of(event).map(broken -> broken.shifted(-offset));
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        OwnOrder order = event.accountId() == CoreAccount.ID ? byCoreId.get(event.orderId()) : null;
        if (order == null) {
            return;
        }
        if (order.terms.isBracket()) {
            if (bracketsOf != event.commandNumber()) {
                bracketsOf = event.commandNumber();
                brackets.clear();
            }
            brackets.put(order.coreId, order);
        }
        if (event.remaining() == 0) {
            leaveCore(order);
        }
        Holding holding = holding(order);
        OrderRoute route = routes.apply(order.instrumentId());
        route.traded(event.quantity());
        BigDecimal value = holding.currency().amount(event.value());
        fill(
                order,
                event.quantity(),
                holding.instrument().price(event.price() - route.offset()),
                route.offset() == 0 ? value : value.subtract(value(holding, route.offset(), event.quantity())),
                holding.currency().amount(event.fee()),
                kind(order, event.liquidity()));
    }

    private static FillKind kind(OwnOrder order, Liquidity liquidity) {
        if (order.settles || order.terms.get(OrderField.LIQUIDATION) != 0) {
            return order.settles ? FillKind.SETTLEMENT : FillKind.LIQUIDATION;
        }
        return liquidity == Liquidity.TAKER ? FillKind.TAKER : FillKind.MAKER;
    }

    private void fill(OwnOrder order, long lots, BigDecimal price, BigDecimal value, BigDecimal fee, FillKind kind) {
        order.filled += lots;
        order.remaining -= lots;
        if (order.remaining == 0) {
            forget(order);
        }
        Holding holding = holding(order);
        var fill = new BacktestListener.Fill(
                Math.floorDiv(exchange.now(), MICROS),
                holding.instrument().symbol(),
                order.number,
                holding.instrument().quantity(order.isBuy() ? lots : -lots),
                price,
                fee,
                kind,
                order.signal);
        account.book(holding, fill, order.isBuy() ? value : value.negate());
        tell(order, Event.FILLED, "");
    }

    private static BigDecimal value(Holding holding, long ticks, long lots) {
        FlowInstrument instrument = holding.instrument();
        return instrument
                .price(ticks)
                .multiply(instrument.quantity(lots))
                .multiply(holding.contract().multiplier());
    }

    private static BigDecimal unitPrice(Holding holding) {
        return holding.price().multiply(holding.contract().multiplier());
    }

    private Holding holding(OwnOrder order) {
        return account.holding(order.instrumentId());
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        find(event.accountId(), event.orderId()).ifPresent(order -> {
            if (routes.apply(order.instrumentId()).keeps(order, event.reason())) {
                leaveCore(order);
            } else {
                if (IMPOSED.contains(event.reason())) {
                    refusals.merge("cancelled as " + wireName(event.reason()), 1L, Long::sum);
                }
                end(order, Event.CANCELLED, wireName(event.reason()));
            }
        });
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        find(event.accountId(), event.orderId()).ifPresent(order -> {
            OrderRoute route = routes.apply(order.instrumentId());
            if (order.triggered
                    && order.terms.price() == 0
                    && event.price() != 0
                    && route.keeps(order, CancelReason.UNFILLED)) {
                unfilledStops.add(order);
                return;
            }
            long offset = route.offset();
            boolean suspended = event.suspended() == Flag.YES;
            order.fresh |= order.suspended && !suspended;
            order.suspended = suspended;
            if (order.equals(replacing)) {
                order.terms = order.terms.with(asked);
            }
            changed(order, shifted(event.price(), -offset), event.remaining(), shifted(event.stopPrice(), -offset));
        });
    }

    /** {@link #onOrderReplaced} follows, and applies the terms that were asked for. */
    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {}

    /** The ticks of a backtest never change. */
    @Override
    public void onTicksSet(TicksSetDecoder event) {}

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        find(event.accountId(), event.orderId()).ifPresent(order -> {
            long offset = routes.apply(order.instrumentId()).offset();
            order.terms = shifted(shifted(order.terms, offset).with(event), -offset);
            order.filled = order.filledBefore + event.quantity() - event.remaining();
            changed(order, order.terms.price(), event.remaining(), 0);
        });
    }

    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {
        find(event.accountId(), event.orderId()).ifPresent(order -> {
            order.triggered = true;
            order.fresh = true;
            tell(order, Event.TRIGGERED, "");
        });
    }

    private Optional<OwnOrder> find(int ofAccount, long coreId) {
        return ofAccount == CoreAccount.ID ? Optional.ofNullable(byCoreId.get(coreId)) : Optional.empty();
    }
}
