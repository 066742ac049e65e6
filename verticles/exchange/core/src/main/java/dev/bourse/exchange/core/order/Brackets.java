package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.IncomingOrder;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.risk.Exposures;

/**
 * Places the exit orders of brackets. A <em>bracket</em> order is a buy or a short sale. Its traded lots go into an
 * exit order, before any other command can use the shares or the proceeds. That needs no budget, since there is at most
 * one exit for each trade. Lots that only close a position need no exit. Not thread-safe.
 */
public final class Brackets {
    private final Accounts accounts;
    private final Exposures exposures;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Fees fees;
    private final OrderMoney money;
    private final Credit credit;
    private final Settlement settlement;
    private final Exits exits;

    private final OrderTerms terms = new OrderTerms();
    private final OrderIntent exit = new OrderIntent();
    private final ClientId noClientId = new ClientId();
    private final OrderRequest request = new OrderRequest();

    public Brackets(CoreTables tables, Fees fees, OrderMoney money, Credit credit, Settlement settlement, Exits exits) {
        this.accounts = tables.accounts;
        this.exposures = tables.exposures;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.fees = fees;
        this.money = money;
        this.credit = credit;
        this.settlement = settlement;
        this.exits = exits;
        exit.hasOptions = true;
        exit.selfTradePrevention = SelfTradePrevention.CANCEL_RESTING;
    }

    /** Puts the lots that a bracket order has traded into its exit order, or places a new one. */
    void protect(CoreInstrument instrument, ContingentOrder bracket) {
        assert bracket.unprotected > 0 : "only what a bracket has traded gets an exit";
        int account = accounts.find(bracket.accountId);
        long lots = Math.min(bracket.unprotected, exits.position(account, instrument, !bracket.buy));
        long exitId = bracket.exitId;
        if (lots == 0) {
            contingent.protectFirst(exitId);
            return;
        }
        int open = orders.find(exitId);
        if (open < 0 || !canJoin(instrument, bracket, open, lots)) {
            placeExit(instrument, bracket, account, lots);
            return;
        }
        contingent.protectFirst(exitId);
        ContingentOrder joined = contingent.get(open);
        if (joined.buy) {
            exits.beforeGrowth(joined, lots);
        }
        settlement
                .incoming()
                .changeByCore(terms, lots, joined.options.isOco() ? joined.options.ocoStopPrice() : terms.stopPrice);
        instrument.book.automatic().increase(exitId, lots);
    }

    /**
     * Reads an open exit into {@link #terms}, and returns whether it can take further lots. An exit that holds money
     * must be able to pay for them.
     */
    private boolean canJoin(CoreInstrument instrument, ContingentOrder bracket, int open, long lots) {
        instrument.book.find(bracket.exitId, terms);
        if (terms.filled + terms.remaining + lots > OrderRequest.MAX_QUANTITY) {
            return false;
        }
        return bracket.buy
                || money.holdsNothing(open)
                || (terms.price != 0
                        && canPay(orders.account(open), instrument, open, terms.remaining + lots, terms.price));
    }

    private boolean canPay(int account, CoreInstrument instrument, int order, long lots, long price) {
        return credit.worstPrice(account, instrument, /* buy= */ true, order, lots, price) == price;
    }

    /**
     * Risk limits do not apply, because the order only closes what was just opened. A take profit that its account
     * cannot pay for begins suspended.
     */
    private void placeExit(CoreInstrument instrument, ContingentOrder bracket, int account, long lots) {
        OrderOptions prices = bracket.options;
        boolean rests = prices.takeProfitPrice() != 0;
        exit.accountId = bracket.accountId;
        exit.instrumentId = instrument.id;
        exit.buy = !bracket.buy;
        exit.suspended = exit.buy
                && (exits.beginsSuspended(account, instrument, lots)
                        || (rests && !canPay(account, instrument, -1, lots, prices.takeProfitPrice())));
        exit.quantity = lots;
        exit.waivesMinimum = bracket.exitId != 0;
        exit.price = rests ? prices.takeProfitPrice() : prices.stopLossLimitPrice();
        exit.stopPrice = rests ? 0 : prices.stopLossPrice();
        exit.type = rests ? OrderType.LIMIT : exit.price == 0 ? OrderType.STOP : OrderType.STOP_LIMIT;
        exit.timeInForce = exit.type == OrderType.STOP ? TimeInForce.IOC : TimeInForce.GTC;
        exit.options.set(OrderField.OCO_STOP_PRICE, rests ? prices.stopLossPrice() : 0);
        exit.options.set(OrderField.OCO_LIMIT_PRICE, rests ? prices.stopLossLimitPrice() : 0);
        exit.options.set(OrderField.PARENT_ID, bracket.id);
        exit.options.set(OrderField.SELF_TRADE_SCOPE, prices.get(OrderField.SELF_TRADE_SCOPE));
        noClientId.setAccount(exit.accountId);

        long exitId = orders.nextOrderId();
        contingent.protectFirst(exitId);
        IncomingOrder.fill(request, exitId, exit, instrument);
        request.group = exit.options.spansFirm() ? accounts.firmIdOf(exit.accountId) : 0;
        request.suspended = exit.suspended;
        long held = exit.buy ? 0 : instrument.baseUnits(lots);
        if (exit.buy && rests && !exit.suspended) {
            held = fees.cost(
                    account,
                    instrument,
                    instrument.value(exit.price, lots),
                    lots,
                    /* hasLimit= */ true,
                    exit.waivesMinimum);
        }
        settlement
                .incoming()
                .place(exit, noClientId, held, account, exposures.find(exit.accountId, instrument.holding));
        instrument.book.automatic().place(request);
    }
}
