package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.order.ForcedOrders;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarginAccount;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.LiquidateDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetCreditLimitDecoder;
import dev.bourse.exchange.protocol.SetMarginTermsDecoder;

/**
 * Executes the commands with which operators give credit and take it back. Each method returns the reason for a
 * rejection, or NULL_VAL. Not thread-safe.
 */
public final class MarginCommands {
    private final Assets assets;
    private final Accounts accounts;
    private final Instruments instruments;
    private final MarginAccounts marginAccounts;
    private final OrderRecords orders;
    private final Credit credit;
    private final Exits exits;
    private final ForcedOrders forced;
    private final MarginOutputs outputs;

    public MarginCommands(CoreTables tables, Credit credit, Exits exits, ForcedOrders forced, MarginOutputs outputs) {
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.instruments = tables.instruments;
        this.marginAccounts = tables.marginAccounts;
        this.orders = tables.orders;
        this.credit = credit;
        this.exits = exits;
        this.forced = forced;
        this.outputs = outputs;
    }

    RejectReason setLimit(SetCreditLimitDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkCustomer(subject.accountId, account);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (!credit.lends()) {
            return RejectReason.PREFUNDED_MARKET;
        }
        if (accounts.isBlock(account)) {
            return RejectReason.ACCOUNT_IS_BLOCK;
        }
        if (!assets.exists(command.assetId())) {
            return RejectReason.UNKNOWN_ASSET;
        }
        MarginAccount before = marginAccounts.find(account);
        if (before != null && before.currency != command.assetId() && accounts.isBorrower(account)) {
            return RejectReason.CURRENCY_IN_USE;
        }
        if (command.creditLimit() < 0 || command.creditLimit() >= Money.MAX) {
            return RejectReason.INVALID_CREDIT_LIMIT;
        }
        cancelAboveLimit(credit.setLimit(account, command.assetId(), command.creditLimit()));
        return RejectReason.NULL_VAL;
    }

    RejectReason setTerms(SetMarginTermsDecoder command, CommandSubject subject) {
        subject.set(0, command.instrumentId(), 0);
        CoreInstrument instrument = instruments.find(command.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!credit.lends()) {
            return RejectReason.PREFUNDED_MARKET;
        }
        MarginTerms before = instrument.marginTerms;
        MarginTerms after = new MarginTerms(
                command.initialBps(),
                command.maintenanceBps(),
                command.shortInitialBps(),
                command.shortMaintenanceBps(),
                command.minimumPerShare());
        if (!after.isValid()) {
            return RejectReason.INVALID_MARGIN_TERMS;
        }
        instrument.marginTerms = after;
        outputs.termsSet(instrument, before);
        return RejectReason.NULL_VAL;
    }

    RejectReason liquidate(LiquidateDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), command.instrumentId(), 0);
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkCustomer(subject.accountId, account);
        CoreInstrument instrument = instruments.find(command.instrumentId());
        if (reason != RejectReason.NULL_VAL || instrument == null) {
            return reason == RejectReason.NULL_VAL ? RejectReason.UNKNOWN_INSTRUMENT : reason;
        }
        if (command.price() < 1 || command.price() > Money.MAX) {
            return RejectReason.INVALID_PRICE;
        }
        if (command.tickDivisor() != instrument.tickDivisor) {
            return RejectReason.TICKS_CHANGED;
        }
        boolean buy = exits.position(account, instrument, /* buy= */ true) > 0;
        long lots = exits.position(account, instrument, buy);
        if (lots == 0 || !accounts.isBorrower(account)) {
            return RejectReason.NOTHING_TO_LIQUIDATE;
        }
        if (instrument.delisted) {
            return RejectReason.INSTRUMENT_DELISTED;
        }
        long before = orders.nextOrderId();
        forced.close(account, instrument, buy, lots, command.price(), credit.lendable(instrument.quoteAssetId));
        return orders.nextOrderId() == before ? RejectReason.LIQUIDATION_CANNOT_TRADE : RejectReason.NULL_VAL;
    }

    /** Sets all credit limits to zero, and cancels the orders that hold borrowed cash or shares. The positions stay. */
    void endCredit() {
        for (MarginAccount owner : marginAccounts.sorted()) {
            credit.setLimit(owner.account, owner.currency, 0);
            forced.cancelUnfunded(owner.account);
        }
    }

    /** Cancels the newest orders that borrow to open a position. The positions stay, whatever the limit. */
    private void cancelAboveLimit(MarginAccount owner) {
        Portfolio portfolio = credit.value(owner);
        for (int order = accounts.newestOrder(owner.account);
                order >= 0 && portfolio.borrowed() > owner.creditLimit; ) {
            int older = orders.older(order);
            int assetId = instruments.get(orders.instrumentId(order)).heldAssetId(orders.isBuy(order));
            if (portfolio.available(assetId) < 0 && forced.opens(order)) {
                portfolio.addAvailable(assetId, orders.held(order));
                forced.cancel(order, CancelReason.CREDIT_LIMIT);
            }
            order = older;
        }
    }

    private RejectReason checkCustomer(int accountId, int account) {
        return accountId == Accounts.EXCHANGE ? RejectReason.UNKNOWN_ACCOUNT : accounts.checkDeposit(account);
    }
}
