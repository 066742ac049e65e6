package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the order book in their simplest form: sorted lists, linear searches, and copies of the whole book to
 * try out an order. Tests compare {@link OrderBook} with it.
 */
final class NaiveBook {
    // All lists have the best order first, and the oldest first at the same price.
    final List<NaiveOrder> buys = new ArrayList<>();
    final List<NaiveOrder> sells = new ArrayList<>();
    final List<NaiveOrder> waitingBuys = new ArrayList<>();
    final List<NaiveOrder> waitingSells = new ArrayList<>();

    final List<NaiveOrder> parkedBuys = new ArrayList<>();
    final List<NaiveOrder> parkedSells = new ArrayList<>();

    /** OPG or CLS while the auction of these orders has not ended. */
    private @Nullable TimeInForce call;

    final MatchListener listener;
    Phase phase = Phase.CONTINUOUS;
    MatchingPolicy policy = MatchingPolicy.PRICE_TIME;
    long now = Long.MIN_VALUE;

    @Nullable
    Long last;

    final NaiveGuard guard = new NaiveGuard(this);
    private List<Long> tradedSinceTriggers = new ArrayList<>();

    // What the order of a try-out has traded.
    long tradedQuantity;
    BigInteger tradedValue = BigInteger.ZERO;
    private @Nullable CancelReason stopped;

    /** In an auction, how many parts an order displays after its first one. */
    private final Map<NaiveOrder, Long> certainParts = new HashMap<>();

    NaiveBook(MatchListener listener) {
        this.listener = listener;
    }

    void place(OrderRequest request) {
        RejectReason reason = NaiveChecks.check(this, request);
        if (reason != RejectReason.NONE) {
            listener.rejected(request.orderId, request.accountId, reason);
            return;
        }
        NaiveOrder order = NaiveOrder.of(request);
        listener.accepted(order.view());
        enter(order);
        follow();
    }

    void cancel(long id, long account) {
        NaiveOrder order = owned(id, account);
        if (order != null) {
            cancelLinked(order, CancelReason.REQUESTED);
        }
    }

    void reduce(long id, long account, long by) {
        if (by < 1) {
            listener.rejected(id, account, RejectReason.INVALID_QUANTITY);
            return;
        }
        NaiveOrder order = owned(id, account);
        if (order == null) {
            return;
        }
        if (by >= order.left()) {
            cancelLinked(order, CancelReason.REQUESTED);
        } else {
            reduceOpen(order, by);
            listener.reduced(order.view(), by);
        }
    }

    void move(long id, long account, long price) {
        NaiveOrder order = owned(id, account);
        if (order == null) {
            return;
        }
        RejectReason reason = order.waits()
                ? RejectReason.NOT_TRIGGERED
                : order.type == OrderType.MARKET
                        ? RejectReason.INVALID_PRICE
                        : NaiveChecks.placeable(this, order, price);
        if (reason != RejectReason.NONE) {
            listener.rejected(id, account, reason);
            return;
        }
        reenter(order, price, order.left());
    }

    void replace(long id, long account, long limit, long quantity, long stopPrice) {
        if (quantity < 1 || quantity > OrderRequest.MAX_QUANTITY) {
            listener.rejected(id, account, RejectReason.INVALID_QUANTITY);
            return;
        }
        NaiveOrder order = owned(id, account);
        if (order == null) {
            return;
        }
        long price = order.type == OrderType.MARKET ? order.price : limit;
        long left = quantity - order.filled;
        if (left <= 0) {
            cancelLinked(order, CancelReason.REPLACED_BELOW_FILLED);
        } else if (order.waits()) {
            replaceWaiting(order, price, left, stopPrice);
        } else if (price == order.price && left <= order.left()) {
            reduceOpen(order, order.left() - left);
            listener.replaced(order.view(), true);
        } else {
            RejectReason reason = NaiveChecks.placeable(this, order, price);
            if (reason != RejectReason.NONE) {
                listener.rejected(id, account, reason);
            } else {
                reenter(order, price, left);
            }
        }
    }

    private void replaceWaiting(NaiveOrder order, long price, long left, long stopPrice) {
        boolean sameStop = stopPrice == order.stopPrice;
        boolean keepsPriority =
                sameStop && left <= order.left() && (price == order.price || order.type == OrderType.STOP);
        RejectReason reason = NaiveChecks.replaceable(this, order, price, stopPrice, keepsPriority);
        if (reason != RejectReason.NONE) {
            listener.rejected(order.id, order.account, reason);
            return;
        }
        order.price = price;
        order.displayed = left;
        listener.replaced(order.view(), keepsPriority);
        if (!keepsPriority) {
            listOf(order).remove(order);
            order.stopPrice = stopPrice;
            enter(order);
            follow();
        }
    }

    void cancelAccount(long account) {
        cancelAll(order -> order.account == account, CancelReason.ACCOUNT);
    }

    void cancelAll() {
        cancelAll(order -> true, CancelReason.INSTRUMENT);
    }

    void advanceTo(long time) {
        now = Math.max(now, time);
        orders().filter(order -> order.timeInForce == TimeInForce.GTD && order.expiry <= now)
                .sorted(Comparator.comparingLong((NaiveOrder order) -> order.expiry)
                        .thenComparingLong(order -> order.id))
                .toList()
                .forEach(order -> cancelLinked(order, CancelReason.EXPIRED));
    }

    void changePhase(Phase to) {
        Phase from = phase;
        if (from == to) {
            return;
        }
        if (to == Phase.CONTINUOUS || (to == Phase.CLOSED && from.collects())) {
            uncross();
        }
        if (to == Phase.CONTINUOUS || to == Phase.CLOSED) {
            endAuction(to);
            call = null;
        } else if (to == Phase.CLOSING_AUCTION) {
            call = TimeInForce.CLS;
        } else if (to == Phase.PRE_OPEN || to == Phase.OPENING_AUCTION || from == Phase.CLOSED) {
            call = TimeInForce.OPG;
        }
        setPhase(to);
        listener.phaseChanged(0, from, to, /* byPriceBand= */ false);
        if (to == Phase.CLOSED) {
            cancelAll(order -> order.timeInForce == TimeInForce.DAY, CancelReason.END_OF_DAY);
        }
        if (to == Phase.CONTINUOUS && last != null) {
            tradedSinceTriggers.add(last);
        }
        follow();
    }

    void setPhase(Phase to) {
        phase = to;
        tradedSinceTriggers = new ArrayList<>();
    }

    void endCalm() {
        guard.interrupts = true;
        if (phase == Phase.CONTINUOUS
                && orders().anyMatch(order -> order.atBand && meetsInCollar(order.side) && !meetsOwn(order))) {
            guard.interrupt(0);
            follow();
        }
    }

    private boolean meetsOwn(NaiveOrder order) {
        return order.selfTrade != SelfTradePrevention.NONE
                && (order.side == Side.BUY ? sells : buys).getFirst().account == order.account;
    }

    private void interruptFor(NaiveOrder order) {
        if (!meetsOwn(order)) {
            guard.interrupt(0);
        }
    }

    /** A stop loss with nothing left to trade rests at the strictest of its price protections. */
    private boolean awaitLiquidity(NaiveOrder stop) {
        if (!stop.triggered || stop.type != OrderType.MARKET || stopped != null || phase != Phase.CONTINUOUS) {
            return false;
        }
        long market = Objects.requireNonNull(guard.market);
        Long collar = guard.collar(stop.side, market);
        List<Long> limits = new ArrayList<>(List.of(collar == null || collar == 0 ? market : collar));
        if (stop.worst != null) {
            limits.add(stop.worst);
        }
        if (guard.bandBps != 0 && guard.reference != null) {
            limits.add(guard.edge(stop.side));
        }
        stop.timeInForce = stop.timeInForce.rests() ? stop.timeInForce : TimeInForce.GTC;
        limit(stop, stop.side == Side.BUY ? Collections.min(limits) : Collections.max(limits));
        return true;
    }

    private boolean meetsInCollar(Side side) {
        List<NaiveOrder> makers = side == Side.BUY ? sells : buys;
        Long worst = guard.worst(side);
        return !makers.isEmpty()
                && (worst == null
                        || (side == Side.BUY ? makers.getFirst().price <= worst : makers.getFirst().price >= worst));
    }

    void endDay() {
        cancelAll(
                order -> order.parked && (order.timeInForce != TimeInForce.OPG || phase == Phase.CONTINUOUS),
                CancelReason.END_OF_DAY);
    }

    /** Returns all open orders, each kind with buys before sells: limit, stop, market and parked orders. */
    Stream<NaiveOrder> orders() {
        List<NaiveOrder> all = new ArrayList<>();
        List.of(buys, sells, waitingBuys, waitingSells, parkedBuys, parkedSells).forEach(all::addAll);
        all.sort(Comparator.comparingInt(order -> order.parked ? 2 : order.type == OrderType.MARKET ? 1 : 0));
        return all.stream();
    }

    /** Triggers stop orders, and lets orders join an auction that has begun. */
    private void follow() {
        triggerStops();
        if (!phase.collects()) {
            return;
        }
        for (Side side : Side.values()) {
            for (NaiveOrder order : orders().filter(
                            each -> each.side == side && (each.atBand || (each.parked && joins(each))))
                    .toList()) {
                listOf(order).remove(order);
                if (order.atBand) {
                    order.atBand = false;
                    order.type = OrderType.MARKET;
                    order.price = 0;
                    listener.changedAutomatically(order.view());
                }
                enter(order);
            }
        }
    }

    private boolean joins(NaiveOrder order) {
        return phase.collects() && (order.timeInForce == TimeInForce.GFA || order.timeInForce == call);
    }

    private void endAuction(Phase to) {
        for (NaiveOrder order : Stream.concat(buys.stream(), sells.stream()).toList()) {
            if (order.timeInForce == TimeInForce.GFA && to != Phase.CLOSED) {
                listOf(order).remove(order);
                listener.changedAutomatically(order.view());
                order.parked = true;
                insert(order);
            } else if (!order.timeInForce.rests()) {
                cancelLinked(order, CancelReason.UNFILLED);
            } else if (order.type == OrderType.MARKET) {
                long market = Objects.requireNonNull(guard.market);
                Long collar = guard.collar(order.side, market);
                limitToFunds(order, collar == null || collar == 0 ? market : collar);
            }
        }
        if (to == Phase.CLOSED) {
            cancelAll(order -> order.parked && order.timeInForce != TimeInForce.OPG, CancelReason.END_OF_DAY);
        } else if (phase == Phase.CLOSED || call == TimeInForce.OPG) {
            cancelAll(order -> order.timeInForce == TimeInForce.OPG, CancelReason.UNFILLED);
        }
    }

    private void limit(NaiveOrder order, long price) {
        listOf(order).remove(order);
        order.type = OrderType.LIMIT;
        order.price = price;
        listener.changedAutomatically(order.view());
        insert(order);
        listener.rested(order.view(), order.displayed);
    }

    /** Matches the order in a copy of the book and returns the copy. */
    NaiveBook tryOut(NaiveOrder order) {
        NaiveBook copy = new NaiveBook(new EventLog());
        buys.forEach(each -> copy.buys.add(each.copy()));
        sells.forEach(each -> copy.sells.add(each.copy()));
        copy.guard.copy(guard);
        copy.policy = policy;
        copy.sweep(order);
        return copy;
    }

    private @Nullable NaiveOrder owned(long id, long account) {
        NaiveOrder order = orders().filter(each -> each.id == id).findFirst().orElse(null);
        if (order == null || order.account != account) {
            listener.rejected(id, account, order == null ? RejectReason.UNKNOWN_ORDER : RejectReason.NOT_OWNER);
            return null;
        }
        return order;
    }

    private void reenter(NaiveOrder order, long price, long left) {
        listOf(order).remove(order);
        order.atBand &= price == order.price;
        order.price = price;
        order.displayed = left;
        order.hidden = 0;
        listener.replaced(order.view(), false);
        enter(order);
        follow();
    }

    private void enter(NaiveOrder order) {
        if (order.waits()) {
            boolean reached =
                    last != null && (order.side == Side.BUY ? last >= order.stopPrice : last <= order.stopPrice);
            if (reached && phase == Phase.CONTINUOUS) {
                trigger(order);
            } else {
                insert(order);
                listener.stopped(order.view(), order.stopPrice);
            }
            return;
        }
        order.parked = order.timeInForce.isForAuction() && !joins(order);
        if (order.parked) {
            insert(order);
            return;
        }
        stopped = null;
        if (phase == Phase.CONTINUOUS) {
            sweep(order);
        }
        if (order.left() == 0) {
            return;
        }
        interruptAtGap(order);
        if (awaitLiquidity(order)) {
            return;
        }
        boolean stopLoss = order.triggered && order.type == OrderType.MARKET && stopped == CancelReason.PRICE_BAND;
        if (stopLoss && !order.timeInForce.rests()) {
            order.timeInForce = TimeInForce.GTC;
        }
        if (stopLoss && phase == Phase.CONTINUOUS && restAtBand(order)) {
            return;
        }
        boolean rests = order.timeInForce.rests() && (order.type == OrderType.LIMIT || stopLoss);
        rests |= (stopped == null || order.triggered) && phase != Phase.CONTINUOUS;
        boolean against = stopped == CancelReason.PRICE_BAND && phase == Phase.CONTINUOUS;
        if (rests && stopped != CancelReason.SELF_TRADE && !against) {
            restIfAllowed(order);
        } else {
            boolean more = !(order.side == Side.BUY ? sells : buys).isEmpty();
            CancelReason unfilled = order.anyPrice() && more ? CancelReason.PRICE_COLLAR : CancelReason.UNFILLED;
            CancelReason reason = stopped == null ? unfilled : stopped;
            listener.cancelled(order.view(), reason);
        }
    }

    private void restIfAllowed(NaiveOrder order) {
        if (phase != Phase.CONTINUOUS && !preventSelfTrades(order)) {
            return;
        }
        if (order.peak > 0) {
            long left = order.left();
            order.displayed = Math.min(left, order.peak);
            order.hidden = left - order.displayed;
        }
        insert(order);
        listener.rested(order.view(), order.displayed);
    }

    private void interruptAtGap(NaiveOrder order) {
        List<NaiveOrder> makers = order.side == Side.BUY ? sells : buys;
        boolean stopLoss = order.triggered && order.type == OrderType.MARKET && phase == Phase.CONTINUOUS;
        if (stopLoss && stopped == null && !makers.isEmpty() && guard.isInDoubleBand(makers.getFirst().price)) {
            stopped = CancelReason.PRICE_BAND;
            interruptFor(order);
        }
    }

    /** Matches an order. All of its quantity counts as displayed until it rests. */
    private void sweep(NaiveOrder taker) {
        List<NaiveOrder> makers = taker.side == Side.BUY ? sells : buys;
        taker.worst = guard.worst(taker.side);
        while (taker.displayed > 0 && !makers.isEmpty() && taker.accepts(makers.getFirst().price)) {
            NaiveOrder maker = makers.getFirst();
            if (guard.isOutside(maker.price)) {
                stopped = CancelReason.PRICE_BAND;
                interruptFor(taker);
                return;
            }
            List<NaiveOrder> own = NaiveRound.met(policy, makers).stream()
                    .filter(order -> order.account == taker.account)
                    .toList();
            if (taker.selfTrade != SelfTradePrevention.NONE && !own.isEmpty()) {
                if (taker.selfTrade != SelfTradePrevention.CANCEL_INCOMING) {
                    own.forEach(order -> cancelLinked(order, CancelReason.SELF_TRADE));
                }
                if (taker.selfTrade != SelfTradePrevention.CANCEL_RESTING) {
                    stopped = CancelReason.SELF_TRADE;
                    return;
                }
            } else {
                NaiveRound.shares(policy, makers, taker.displayed).forEach((order, lots) -> trade(taker, order, lots));
            }
        }
    }

    private void trade(NaiveOrder taker, NaiveOrder maker, long fill) {
        taker.displayed -= fill;
        maker.displayed -= fill;
        taker.filled += fill;
        maker.filled += fill;
        tradedQuantity += fill;
        tradedValue = tradedValue.add(BigInteger.valueOf(fill).multiply(BigInteger.valueOf(maker.price)));
        last = maker.price;
        guard.traded(maker.price);
        tradedSinceTriggers.add(maker.price);
        listener.matched(taker.view(), maker.view(), maker.price, fill);
        settle(maker);
    }

    /** Removes a filled order from its level, or displays the next part of an iceberg order at the end of the level. */
    private void settle(NaiveOrder order) {
        if (order.displayed > 0) {
            return;
        }
        listOf(order).remove(order);
        if (order.hidden > 0) {
            order.displayed = order.hiddenLots(Objects.requireNonNullElse(certainParts.remove(order), 1L));
            order.hidden -= order.displayed;
            insert(order);
            listener.replenished(order.view(), order.displayed);
        }
    }

    private void triggerStops() {
        while (phase == Phase.CONTINUOUS) {
            NaiveOrder next = waitingBuys.stream()
                    .filter(order -> tradedSinceTriggers.stream().anyMatch(price -> price >= order.stopPrice))
                    .findFirst()
                    .or(() -> waitingSells.stream()
                            .filter(order -> tradedSinceTriggers.stream().anyMatch(price -> price <= order.stopPrice))
                            .findFirst())
                    .orElse(null);
            if (next == null) {
                tradedSinceTriggers = new ArrayList<>();
                return;
            }
            listOf(next).remove(next);
            trigger(next);
        }
    }

    private void trigger(NaiveOrder order) {
        listener.triggered(order.view(), order.stopPrice);
        order.triggered = true;
        order.type = order.type == OrderType.STOP ? OrderType.MARKET : OrderType.LIMIT;
        enter(order);
    }

    /** Returns whether an order may enter an auction, after its self-trade prevention has met the account's orders. */
    private boolean preventSelfTrades(NaiveOrder order) {
        List<NaiveOrder> own = (order.side == Side.BUY ? sells : buys)
                .stream()
                        .filter(each -> each.account == order.account && each.selfTrade != SelfTradePrevention.NONE)
                        .filter(each -> each.type == OrderType.MARKET || order.countsAt(each.price))
                        .sorted(Comparator.comparingLong(NaiveBook::rank).thenComparingLong(each -> each.id))
                        .toList();
        if (own.isEmpty() || order.selfTrade == SelfTradePrevention.NONE) {
            return true;
        }
        if (order.selfTrade == SelfTradePrevention.CANCEL_RESTING) {
            own.forEach(each -> cancelLinked(each, CancelReason.SELF_TRADE));
            return true;
        }
        if (order.selfTrade == SelfTradePrevention.CANCEL_BOTH) {
            cancelLinked(own.getFirst(), CancelReason.SELF_TRADE);
        }
        listener.cancelled(order.view(), CancelReason.SELF_TRADE);
        return false;
    }

    private static long rank(NaiveOrder order) {
        return order.type == OrderType.MARKET ? Long.MIN_VALUE : order.side == Side.BUY ? ~order.price : order.price;
    }

    private boolean restAtBand(NaiveOrder stop) {
        long price = stop.side == Side.BUY
                ? Math.min(guard.edge(Side.BUY), sells.getFirst().price - 1)
                : Math.max(guard.edge(Side.SELL), buys.getFirst().price + 1);
        if (stop.worst != null) {
            price = stop.side == Side.BUY ? Math.min(price, stop.worst) : Math.max(price, stop.worst);
        }
        stop.atBand = price != OrderBook.NO_PRICE;
        if (stop.atBand) {
            limit(stop, price);
        }
        return stop.atBand;
    }

    /** Limits the market buys that cannot pay a price, and returns whether there are any. */
    private boolean limitToFunds(long price) {
        List<NaiveOrder> poor = buys.stream()
                .filter(order -> order.type == OrderType.MARKET && NaiveOrder.affordable(order.view(), price) < price)
                .toList();
        poor.forEach(order -> limitToFunds(order, price));
        return !poor.isEmpty();
    }

    private void limitToFunds(NaiveOrder order, long price) {
        long affordable = NaiveOrder.affordable(order.view(), price);
        if (affordable == OrderBook.NO_PRICE) {
            cancelLinked(order, CancelReason.UNFILLED);
        } else {
            limit(order, affordable);
        }
    }

    private void uncross() {
        long[] clearing = NaiveAuction.clearing(this);
        while (clearing != null && limitToFunds(clearing[0])) {
            clearing = NaiveAuction.clearing(this);
        }
        if (clearing == null) {
            return;
        }
        long price = clearing[0];
        SequencedMap<NaiveOrder, Long> buyers = new LinkedHashMap<>();
        SequencedMap<NaiveOrder, Long> sellers = new LinkedHashMap<>();
        long left = clearing[1];
        certainParts.putAll(NaiveAuction.certainParts(buys, left));
        certainParts.putAll(NaiveAuction.certainParts(sells, left));
        while (left > 0) {
            buyers = buyers.isEmpty() ? NaiveRound.shares(policy, buys, left) : buyers;
            sellers = sellers.isEmpty() ? NaiveRound.shares(policy, sells, left) : sellers;
            NaiveOrder buy = buyers.firstEntry().getKey();
            NaiveOrder sell = sellers.firstEntry().getKey();
            long fill = Math.min(
                    buyers.firstEntry().getValue(), sellers.firstEntry().getValue());
            buyers.computeIfPresent(buy, (order, lots) -> lots == fill ? null : lots - fill);
            sellers.computeIfPresent(sell, (order, lots) -> lots == fill ? null : lots - fill);
            left -= fill;
            buy.displayed -= fill;
            sell.displayed -= fill;
            buy.filled += fill;
            sell.filled += fill;
            listener.auctionMatched(buy.view(), sell.view(), price, fill);
            settle(buy);
            settle(sell);
        }
        certainParts.clear();
        last = price;
        guard.traded(price);
        guard.moveReference(price);
        tradedSinceTriggers.add(price);
    }

    private void cancelAll(Predicate<NaiveOrder> selection, CancelReason reason) {
        orders().filter(selection).toList().forEach(order -> cancelLinked(order, reason));
    }

    private void cancelLinked(NaiveOrder order, CancelReason reason) {
        listOf(order).remove(order);
        listener.cancelled(order.view(), reason);
    }

    private static void reduceOpen(NaiveOrder order, long by) {
        long hidden = Math.min(by, order.hidden);
        order.hidden -= hidden;
        order.displayed -= by - hidden;
    }

    private List<NaiveOrder> listOf(NaiveOrder order) {
        if (order.parked) {
            return order.side == Side.BUY ? parkedBuys : parkedSells;
        }
        return order.waits()
                ? (order.side == Side.BUY ? waitingBuys : waitingSells)
                : order.side == Side.BUY ? buys : sells;
    }

    private void insert(NaiveOrder order) {
        List<NaiveOrder> list = listOf(order);
        int at = 0;
        while (at < list.size() && !list.get(at).isBehind(order)) {
            at++;
        }
        list.add(at, order);
    }
}
