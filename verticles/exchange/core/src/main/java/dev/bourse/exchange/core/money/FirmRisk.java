package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.InstrumentLimits;
import dev.bourse.exchange.risk.RiskRules;

/**
 * Applies the risk rules of accounts to the sums of a firm. The work does not depend on the number of its accounts.
 * Each check returns the reason for a rejection, or NULL_VAL. Not thread-safe.
 */
public final class FirmRisk {
    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final RiskRules rules;
    private final BlockTrades blockTrades;
    private final OrderRecords orders;

    /** The limits of an instrument apply to each account, and not to their sum. */
    private final InstrumentLimits unlimited = new InstrumentLimits();

    public FirmRisk(CoreTables tables) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.rules = tables.rules;
        this.blockTrades = tables.blockTrades;
        this.orders = tables.orders;
    }

    /** Checks a new order of some lots, whose value is in quote units. */
    public RejectReason checkNew(int firm, CoreInstrument instrument, boolean buy, long lots, long value) {
        RejectReason reason = rules.checkOpenOrders(firm);
        return reason == RejectReason.NULL_VAL ? checkChange(firm, instrument, buy, lots, value, lots) : ofFirm(reason);
    }

    /** Checks an order with its lots and value after a change, of which some lots are new. */
    public RejectReason checkChange(
            int firm, CoreInstrument instrument, boolean buy, long lots, long value, long moreLots) {
        RejectReason reason = rules.checkSize(firm, unlimited, lots, value);
        if (reason == RejectReason.NULL_VAL) {
            reason = rules.checkRate(firm, numbering.timestamp);
        }
        return reason == RejectReason.NULL_VAL && moreLots > 0
                ? checkExposure(firm, instrument, buy, moreLots)
                : ofFirm(reason);
    }

    /** Checks the position and the day's volume of a firm or of one account. */
    RejectReason checkExposure(int account, CoreInstrument instrument, boolean buy, long moreLots) {
        int exposure = exposures.find(accounts.accountId(account), instrument.holding);
        long owned = instrument.lots(balances.total(balances.find(account, instrument.baseAssetId)));
        return accounts.isFirm(account)
                ? ofFirm(rules.checkExposure(account, unlimited, exposure, buy, moreLots, owned))
                : rules.checkExposure(account, instrument.limits, exposure, buy, moreLots, owned);
    }

    /** Checks the short position of a firm or of one account. */
    public RejectReason checkShortPosition(int account, CoreInstrument instrument, long moreLots) {
        int exposure = exposures.find(accounts.accountId(account), instrument.holding);
        long owned = instrument.lots(balances.total(balances.find(account, instrument.baseAssetId)));
        return accounts.isFirm(account)
                ? ofFirm(rules.checkShortPosition(account, unlimited, exposure, moreLots, owned))
                : rules.checkShortPosition(account, instrument.limits, exposure, moreLots, owned);
    }

    /** Adds an execution to the sums of the order's firm. */
    public void traded(CoreInstrument instrument, int order, long lots, long value, long fee, long baseFee) {
        boolean buy = orders.isBuy(order);
        int sum = exposures.ofFirm(orders.exposure(order));
        exposures.trade(sum, buy, lots);
        balances.receive(exposures.baseBalance(sum), (buy ? lots : -lots) * instrument.lotBaseUnits - baseFee);
        balances.receive(exposures.quoteBalance(sum), (buy ? -value : value) - fee);
        if (accounts.isBlock(orders.account(order))) {
            blockTrades.add(BlockTrades.key(orders.accountId(order), instrument.id, buy), lots, value, fee);
        }
    }

    /** Returns the limit of an account or of its firm that caused a rejection, or 0 for other reasons. */
    public long limit(RejectReason reason, int account, CoreInstrument instrument) {
        int firm = accounts.firm(account);
        return switch (reason) {
            case FIRM_MAX_ORDER_QUANTITY -> rules.limit(RejectReason.MAX_ORDER_QUANTITY, firm, unlimited);
            case FIRM_MAX_ORDER_VALUE -> rules.limit(RejectReason.MAX_ORDER_VALUE, firm, unlimited);
            case FIRM_MAX_OPEN_ORDERS -> rules.limit(RejectReason.MAX_OPEN_ORDERS, firm, unlimited);
            case FIRM_ORDER_RATE -> rules.limit(RejectReason.ORDER_RATE, firm, unlimited);
            case FIRM_MAX_POSITION -> rules.limit(RejectReason.MAX_POSITION, firm, unlimited);
            case FIRM_MAX_DAY_VOLUME -> rules.limit(RejectReason.MAX_DAY_VOLUME, firm, unlimited);
            default -> rules.limit(reason, account, instrument.limits);
        };
    }

    private static RejectReason ofFirm(RejectReason reason) {
        return switch (reason) {
            case MAX_ORDER_QUANTITY -> RejectReason.FIRM_MAX_ORDER_QUANTITY;
            case MAX_ORDER_VALUE -> RejectReason.FIRM_MAX_ORDER_VALUE;
            case MAX_OPEN_ORDERS -> RejectReason.FIRM_MAX_OPEN_ORDERS;
            case ORDER_RATE -> RejectReason.FIRM_ORDER_RATE;
            case MAX_POSITION -> RejectReason.FIRM_MAX_POSITION;
            case MAX_DAY_VOLUME -> RejectReason.FIRM_MAX_DAY_VOLUME;
            default -> reason;
        };
    }
}
