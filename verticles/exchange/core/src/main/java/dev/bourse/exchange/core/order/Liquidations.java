package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.MarginAccount;
import dev.bourse.exchange.core.table.MarginReviews;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.Portfolio.Margin;
import dev.bourse.exchange.margin.Portfolio.Prices;
import dev.bourse.exchange.protocol.MarginState;
import dev.bourse.exchange.protocol.TransferType;
import org.jspecify.annotations.Nullable;

/**
 * Reviews the accounts that borrow, reports their state, and liquidates those below their maintenance margin. The work
 * is done in slices, one before each command. A slice ends with one order, or when it has valued enough. Not
 * thread-safe.
 */
public final class Liquidations {
    /** How far beyond the mark price an order may trade, so that an accomplice cannot name the price. */
    private static final int MAX_SLIPPAGE_BPS = 1_000;

    private static final int STEPS_PER_SLICE = 1_000;

    private final Accounts accounts;
    private final MarginReviews reviews;
    private final Credit credit;
    private final TransferCommands transfers;
    private final ForcedOrders forced;
    private final MarginOutputs outputs;

    public Liquidations(
            CoreTables tables, Credit credit, TransferCommands transfers, ForcedOrders forced, MarginOutputs outputs) {
        this.accounts = tables.accounts;
        this.reviews = tables.reviews;
        this.credit = credit;
        this.transfers = transfers;
        this.forced = forced;
        this.outputs = outputs;
    }

    /** Runs a slice, if one is due. An account whose order has traded keeps its turn. */
    public void runSlice() {
        reviews.beginRound();
        int steps = 0;
        for (MarginAccount next = reviews.next(); next != null && steps < STEPS_PER_SLICE; next = reviews.next()) {
            steps += 1 + credit.size(next);
            if (review(next) && liquidate(next)) {
                return;
            }
            if (accounts.isBorrower(next.account) || next.state != MarginState.NORMAL) {
                reviews.done(next);
            } else {
                reviews.remove(next);
            }
        }
    }

    /** Reports a new state, and each change of a deficit. Returns whether the account is to be liquidated. */
    private boolean review(MarginAccount owner) {
        Portfolio portfolio = credit.value(owner);
        if (credit.lends()
                && !isLiquidated(owner.state)
                && accounts.openTransfers(owner.account, TransferType.WITHDRAWAL) > 0
                && shortfall(portfolio, Prices.MARK) > 0) {
            transfers.cancelUnsentWithdrawals(owner.account);
            portfolio = credit.value(owner);
        }
        MarginState state = state(portfolio);
        Prices prices = state == MarginState.MARGIN_CALL ? Prices.PRESENT : Prices.MARK;
        long equity = portfolio.equity(prices);
        if (state != owner.state || (state == MarginState.DEFICIT && equity != owner.equity)) {
            owner.state = state;
            owner.equity = equity;
            owner.maintenance = portfolio.requirement(prices, Margin.MAINTENANCE);
            outputs.changed(owner);
        }
        return credit.lends() && isLiquidated(state);
    }

    private MarginState state(Portfolio portfolio) {
        if (shortfall(portfolio, Prices.MARK) > 0) {
            MarginState solvent = credit.lends() ? MarginState.LIQUIDATION : MarginState.MARGIN_CALL;
            return portfolio.equity(Prices.MARK) < 0 ? MarginState.DEFICIT : solvent;
        }
        return shortfall(portfolio, Prices.PRESENT) > 0 || portfolio.owesUnpriced()
                ? MarginState.MARGIN_CALL
                : MarginState.NORMAL;
    }

    private static boolean isLiquidated(MarginState state) {
        return state == MarginState.LIQUIDATION || state == MarginState.DEFICIT;
    }

    private static long shortfall(Portfolio portfolio, Prices prices) {
        return -portfolio.equityAbove(prices, Margin.MAINTENANCE);
    }

    /** A short position can only be bought back with money, so a long one is sold if that fails. */
    private boolean liquidate(MarginAccount owner) {
        forced.cancelOpening(owner.account);
        return reduceLargest(owner, /* shortsToo= */ true) || reduceLargest(owner, /* shortsToo= */ false);
    }

    /** Closes as much of the position with the highest margin as the account needs. Returns whether it has traded. */
    private boolean reduceLargest(MarginAccount owner, boolean shortsToo) {
        Portfolio portfolio = credit.value(owner);
        CoreInstrument instrument = largest(owner, portfolio, shortsToo);
        if (instrument == null) {
            return false;
        }
        long units = portfolio.units(instrument.baseAssetId);
        // The average price of all lots gives a number that is enough, and the price of that number a closer one.
        long enough = lotsToClose(owner, portfolio, instrument, lots(instrument, units));
        long lots = lotsToClose(owner, portfolio, instrument, enough);
        long loan = credit.lendableToCover(owner, instrument.quoteAssetId);
        return forced.close(owner.account, instrument, units < 0, lots, limit(instrument, units < 0), loan);
    }

    /**
     * Returns the lots that restore the margin, at the average price that the book has for a trial number of lots.
     * Without its fee and its slippage, each order would cause the next shortfall, and minimum fees would eat up the
     * account.
     */
    private long lotsToClose(MarginAccount owner, Portfolio portfolio, CoreInstrument instrument, long trial) {
        long units = portfolio.units(instrument.baseAssetId);
        long all = lots(instrument, units);
        long ticks = forced.slippage(owner.account, instrument, units < 0, trial, limit(instrument, units < 0));
        long slippage = instrument.value(ticks, all);
        long margin = portfolio.requirement(instrument.baseAssetId, Prices.MARK, Margin.MAINTENANCE);
        long freed = slippage == Money.OVERFLOW
                ? 0
                : Math.max(0, margin - portfolio.value(instrument.quoteAssetId, slippage));
        long shortfall = shortfall(portfolio, Prices.MARK);
        long kept = kept(all, freed, shortfall);
        long fee = portfolio.value(instrument.quoteAssetId, forced.fee(owner.account, instrument, all - kept));
        return fee > freed - shortfall ? all : all - kept(all, freed, shortfall + fee);
    }

    private static long kept(long lots, long margin, long missing) {
        return missing >= margin ? 0 : Money.share(lots, margin - missing, margin);
    }

    /** Only positions that can trade now count. One that needs no margin is only closed once the equity is gone. */
    private @Nullable CoreInstrument largest(MarginAccount owner, Portfolio portfolio, boolean shortsToo) {
        CoreInstrument largest = null;
        long highest = owner.state == MarginState.DEFICIT ? -1 : 0;
        for (int i = 0; i < portfolio.assetCount(); i++) {
            int assetId = portfolio.assetId(i);
            long units = portfolio.units(assetId);
            long margin = portfolio.requirement(assetId, Prices.MARK, Margin.MAINTENANCE);
            if ((margin > highest || (margin == highest && largest != null && assetId < largest.baseAssetId))
                    && (units > 0 || shortsToo)
                    && portfolio.instrument(assetId) instanceof CoreInstrument instrument
                    && lots(instrument, units) > 0
                    && instrument.markPrice() > 0
                    && forced.canTrade(owner.account, instrument, units < 0, limit(instrument, units < 0))) {
                largest = instrument;
                highest = margin;
            }
        }
        return largest;
    }

    private static long lots(CoreInstrument instrument, long units) {
        return Math.abs(Math.floorDiv(units, instrument.lotBaseUnits));
    }

    private static long limit(CoreInstrument instrument, boolean buy) {
        long slippage = Money.fee(instrument.markPrice(), MAX_SLIPPAGE_BPS);
        return instrument.markPrice() + (buy ? slippage : -slippage);
    }
}
