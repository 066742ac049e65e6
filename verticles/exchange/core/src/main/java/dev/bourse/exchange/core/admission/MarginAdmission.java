package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.money.FirmRisk;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.MarginAccount;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.Portfolio.Margin;
import dev.bourse.exchange.protocol.RejectReason;

/**
 * Admits the orders that need credit, and those of accounts that have borrowed. An order that adds risk needs the
 * initial margin, and one that only reduces a position must leave some equity. A loan must be within the account's
 * limit, and the exchange must have it. The state does not change. Not thread-safe.
 */
public final class MarginAdmission {
    /** Each valuation goes through all open orders of the account, so it has this many unless an operator says so. */
    static final int MAX_OPEN_ORDERS = 1_000;

    private final Accounts accounts;
    private final MarginAccounts marginAccounts;
    private final Credit credit;
    private final FirmRisk firmRisk;
    private final Exits exits;
    private final Request request = new Request();

    private long margin;
    private long allowed;

    /** A new order, or an open one with its terms after a change. Reusable object. */
    static final class Request {
        /** The order that is changed, or -1. */
        int order;

        boolean buy;
        boolean sellsShort;
        /** Whether the order must not borrow. */
        boolean cashOnly;
        /** The lots by which the open quantity grows. */
        long moreLots;
        /** What the order must hold, in quote units for a buy and in base units for a sell. */
        long held;
        /** The lots that can trade, and what they cost with the fee or bring, in quote units. */
        long lots;

        long amount;
    }

    public MarginAdmission(CoreTables tables, Credit credit, FirmRisk firmRisk, Exits exits) {
        this.accounts = tables.accounts;
        this.marginAccounts = tables.marginAccounts;
        this.credit = credit;
        this.firmRisk = firmRisk;
        this.exits = exits;
    }

    /** Returns the request to fill for the next check. */
    Request request() {
        return request;
    }

    /** Returns whether an account is a margin account with at least {@link #MAX_OPEN_ORDERS}. */
    boolean isFull(int account) {
        return accounts.openOrders(account) >= MAX_OPEN_ORDERS && marginAccounts.find(account) != null;
    }

    /** Returns the buying power that the order of the last check uses. */
    long margin() {
        return margin;
    }

    /** Returns what the limit allows or what is missing, if the last check has caused a rejection. */
    long allowed(RejectReason reason, long otherwise) {
        return switch (reason) {
            case CREDIT_LIMIT, NOTHING_TO_BORROW, INSUFFICIENT_MARGIN -> allowed;
            default -> otherwise;
        };
    }

    /** Checks the request. Returns the reason for a rejection, or NULL_VAL. */
    RejectReason check(int account, CoreInstrument instrument) {
        MarginAccount owner = marginAccounts.find(account);
        if (request.sellsShort && request.order < 0 && (owner == null || owner.creditLimit == 0)) {
            return credit.lends() ? RejectReason.SHORT_SALES_NOT_ALLOWED : RejectReason.PREFUNDED_MARKET;
        }
        if (owner == null) {
            return lacking();
        }
        boolean buy = request.buy;
        Portfolio portfolio = credit.value(
                owner, request.order, exits.displaced(account, instrument, buy, request.moreLots, request.order));
        long loan = credit.newLoan(owner, instrument.heldAssetId(buy), request.held);
        boolean reduces = exits.onlyReduces(account, instrument, buy, request.moreLots, request.order)
                && (!buy || isStillOwed(portfolio, instrument));
        RejectReason reason =
                loan == 0 ? RejectReason.NULL_VAL : checkLoan(owner, portfolio, instrument, loan, reduces);
        if (reason == RejectReason.NULL_VAL && request.sellsShort && request.moreLots > 0) {
            reason = checkPosition(account, instrument);
        }
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        long after = portfolio.surplusAfter(Margin.INITIAL, instrument, buy, request.lots, request.amount);
        margin = Math.max(0, portfolio.buyingPower() - Math.max(0, after));
        allowed = -after;
        boolean bearable =
                after >= 0 || (reduces && credit.mayClose(owner, instrument, buy, request.lots, request.amount));
        return bearable ? RejectReason.NULL_VAL : RejectReason.INSUFFICIENT_MARGIN;
    }

    /** Returns whether the last lot of a buy is still owed after the buys in all instruments of its asset. */
    private boolean isStillOwed(Portfolio portfolio, CoreInstrument instrument) {
        return portfolio.unitsAfterOrders(instrument.baseAssetId)
                < -instrument.baseUnits(Math.max(0, request.lots - 1));
    }

    /** An account may borrow beyond its credit limit to buy back what it owes. */
    private RejectReason checkLoan(
            MarginAccount owner, Portfolio portfolio, CoreInstrument instrument, long loan, boolean reduces) {
        boolean covers = request.buy && reduces;
        if (request.cashOnly
                || !credit.lends()
                || (!covers && (owner.creditLimit == 0 || !(request.buy || request.sellsShort)))) {
            return lacking();
        }
        if (!request.buy && instrument.markPrice() == 0) {
            return RejectReason.NO_MARK_PRICE;
        }
        int assetId = instrument.heldAssetId(request.buy);
        if (!covers && portfolio.borrowedAfter(assetId, request.held) > owner.creditLimit) {
            allowed = owner.creditLimit;
            return RejectReason.CREDIT_LIMIT;
        }
        allowed = credit.lendable(assetId);
        if (loan > allowed) {
            return RejectReason.NOTHING_TO_BORROW;
        }
        allowed = owner.creditLimit;
        return covers && loan > credit.lendableToCover(owner, assetId)
                ? RejectReason.CREDIT_LIMIT
                : RejectReason.NULL_VAL;
    }

    private RejectReason checkPosition(int account, CoreInstrument instrument) {
        RejectReason reason = firmRisk.checkShortPosition(account, instrument, request.moreLots);
        int firm = accounts.firm(account);
        return reason == RejectReason.NULL_VAL && firm != Ledger.NONE
                ? firmRisk.checkShortPosition(firm, instrument, request.moreLots)
                : reason;
    }

    private RejectReason lacking() {
        return request.buy ? RejectReason.INSUFFICIENT_FUNDS : RejectReason.INSUFFICIENT_SHARES;
    }
}
