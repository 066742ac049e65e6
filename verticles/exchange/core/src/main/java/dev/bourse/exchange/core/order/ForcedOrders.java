package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.IncomingOrder;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.SweepEstimate;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.risk.Exposures;
import org.agrona.collections.IntArrayList;

/**
 * Places and cancels orders of an account against the will of its owner: to close a position, or to free what its
 * orders hold. Risk limits and the kill switch do not apply. Not thread-safe.
 */
public final class ForcedOrders {
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final Instruments instruments;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Fees fees;
    private final Settlement settlement;
    private final Exits exits;
    private final Matching matching;
    private final OrderIntent intent = new OrderIntent();
    private final ClientId noClientId = new ClientId();
    private final OrderRequest request = new OrderRequest();
    private final SweepEstimate estimate = new SweepEstimate();

    public ForcedOrders(CoreTables tables, Fees fees, Settlement settlement, Exits exits, Matching matching) {
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.instruments = tables.instruments;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.fees = fees;
        this.settlement = settlement;
        this.exits = exits;
        this.matching = matching;
        intent.timeInForce = TimeInForce.IOC;
        intent.selfTradePrevention = SelfTradePrevention.CANCEL_RESTING;
        intent.hasOptions = true;
        intent.waivesMinimum = true;
        intent.options.set(OrderField.LIQUIDATION, 1);
    }

    /** Returns whether the book has an order of another account that would trade at once within a limit. */
    boolean canTrade(int account, CoreInstrument instrument, boolean buy, long limit) {
        return tradable(account, instrument, buy, 1, limit) > 0;
    }

    /**
     * Closes lots of a position at once, as far as the book has them within a limit. A buy may cost more than the
     * account has. The account's exits in the instrument give way, and its other orders for the asset are cancelled.
     * Returns whether anything has traded.
     *
     * @param loan the most quote units that the exchange lends for a buy
     */
    public boolean close(int account, CoreInstrument instrument, boolean buy, long lots, long limit, long loan) {
        long quantity = tradable(account, instrument, buy, lots, limit);
        long price = estimate.worstPrice;
        quantity = quantity == 0 ? 0 : Math.min(quantity, funded(account, instrument, buy, quantity, price, loan));
        if (quantity == 0) {
            return false;
        }
        for (int order = accounts.newestOrder(account); order >= 0; ) {
            int older = orders.older(order);
            if (isInTheWay(order, instrument)) {
                cancel(order, CancelReason.LIQUIDATION);
            }
            order = older;
        }
        OrderBook book = settlement.book(instrument);
        exits.makeRoom(account, instrument, buy, Exits.ALL_LOTS, -1);
        fill(account, instrument, buy, quantity, price);
        long held = buy
                ? fees.cost(account, instrument, instrument.value(price, quantity), quantity, /* hasLimit= */ true)
                : instrument.baseUnits(quantity);
        noClientId.setAccount(intent.accountId);
        settlement
                .incoming()
                .place(intent, noClientId, held, account, exposures.find(intent.accountId, instrument.holding));
        long lastMatch = settlement.lastMatch();
        book.place(request);
        matching.afterMatching(instrument);
        return settlement.lastMatch() != lastMatch;
    }

    /** Returns by how many ticks the average price for closing lots within a limit is worse than the mark price. */
    long slippage(int account, CoreInstrument instrument, boolean buy, long lots, long limit) {
        long quantity = tradable(account, instrument, buy, lots, limit);
        if (quantity == 0) {
            return 0;
        }
        long mark = instrument.markPrice();
        return Math.max(0, buy ? Math.ceilDiv(estimate.value, quantity) - mark : mark - estimate.value / quantity);
    }

    /** Returns the fee for closing lots at the mark price, in quote units. */
    long fee(int account, CoreInstrument instrument, long lots) {
        long value = instrument.value(instrument.markPrice(), lots);
        return value == Money.OVERFLOW ? 0 : fees.ofLiquidation(account, instrument, value, lots);
    }

    /** Cancels the orders of an account that would open a position or add to one. */
    void cancelOpening(int account) {
        for (int order = accounts.newestOrder(account); order >= 0; ) {
            int older = orders.older(order);
            if (opens(order)) {
                cancel(order, CancelReason.LIQUIDATION);
            }
            order = older;
        }
    }

    /** Cancels orders until none holds a borrowed asset: the newest first, and exits last. */
    public void cancelUnfunded(int account) {
        for (int pass = 0; pass < 2; pass++) {
            for (int order = accounts.newestOrder(account); order >= 0; ) {
                int older = orders.older(order);
                int balance = balances.find(account, instrument(order).heldAssetId(orders.isBuy(order)));
                if (orders.held(order) > 0
                        && balances.available(balance) < 0
                        && contingent.isExit(order) == (pass == 1)) {
                    cancel(order, CancelReason.CREDIT_LIMIT);
                }
                order = older;
            }
        }
    }

    /** Returns whether an order is a short sale, or one of buys that want more than its account owes. */
    public boolean opens(int order) {
        return orders.isBuy(order)
                ? !contingent.isExit(order) && !exits.onlyReduces(orders.account(order), instrument(order), true, 0, -1)
                : contingent.sellsShort(order);
    }

    /** Returns the units of an asset that the orders of an account hold. */
    public long held(int account, int assetId) {
        long held = 0;
        for (int order = accounts.newestOrder(account); order >= 0; order = orders.older(order)) {
            held += holds(order, assetId) ? orders.held(order) : 0;
        }
        return held;
    }

    /**
     * Frees what orders hold until an account has units of an asset available, because a trade in an instrument goes
     * back. The exits that would sell its shares give way first, since they follow the position anyway. Then the newest
     * orders are cancelled, and exits last.
     */
    public void free(int account, CoreInstrument instrument, int assetId, long units) {
        if (assetId == instrument.baseAssetId) {
            settlement.book(instrument);
            exits.makeRoom(account, instrument, /* buy= */ false, Math.ceilDiv(units, instrument.lotBaseUnits), -1);
        }
        int balance = balances.find(account, assetId);
        for (int pass = 0; pass < 2; pass++) {
            for (int order = accounts.newestOrder(account); order >= 0 && balances.available(balance) < units; ) {
                int older = orders.older(order);
                if (holds(order, assetId) && contingent.isExit(order) == (pass == 1)) {
                    cancel(order, CancelReason.TRADE_AMENDED);
                }
                order = older;
            }
        }
    }

    /** Cancels the order with this number. */
    public void cancel(int order, CancelReason reason) {
        settlement.cancel(instrument(order), order, reason);
    }

    /** An order is only placed for what it will get, so that it never starts an auction or is cancelled in vain. */
    private long tradable(int account, CoreInstrument instrument, boolean buy, long lots, long limit) {
        if (instrument.book.phase() != Phase.CONTINUOUS) {
            return 0;
        }
        fill(account, instrument, buy, Math.min(lots, OrderRequest.MAX_QUANTITY), limit);
        instrument.book.preview().estimate(request, estimate);
        return estimate.quantity;
    }

    /** Returns the lots that an order can hold at a price, once the other orders for the asset have given way. */
    private long funded(int account, CoreInstrument instrument, boolean buy, long lots, long price, long loan) {
        int assetId = instrument.heldAssetId(buy);
        long released = 0;
        IntArrayList displaced = exits.displaced(account, instrument, buy, Exits.ALL_LOTS, -1);
        for (int order = accounts.newestOrder(account); order >= 0; order = orders.older(order)) {
            boolean givesWay = isInTheWay(order, instrument) || displaced.containsInt(order);
            released += givesWay && holds(order, assetId) ? orders.held(order) : 0;
        }
        long available = balances.available(balances.find(account, assetId));
        if (!buy) {
            return instrument.lots(Math.max(0, available + released));
        }
        long funds = Math.max(0, available) + released + Math.max(0, loan);
        long value = fees.affordable(account, instrument, funds, lots, /* hasLimit= */ true);
        return instrument.exact(value) / instrument.tickQuoteUnits / price;
    }

    private void fill(int account, CoreInstrument instrument, boolean buy, long lots, long limit) {
        intent.accountId = accounts.accountId(account);
        intent.instrumentId = instrument.id;
        intent.buy = buy;
        intent.quantity = lots;
        intent.price = limit;
        IncomingOrder.fill(request, orders.nextOrderId(), intent, instrument);
    }

    private boolean isInTheWay(int order, CoreInstrument instrument) {
        return instrument(order).baseAssetId == instrument.baseAssetId
                && !(orders.instrumentId(order) == instrument.id && contingent.isExit(order));
    }

    private boolean holds(int order, int assetId) {
        return orders.held(order) > 0 && instrument(order).heldAssetId(orders.isBuy(order)) == assetId;
    }

    private CoreInstrument instrument(int order) {
        return instruments.get(orders.instrumentId(order));
    }
}
