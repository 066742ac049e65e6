package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarginAccount;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.Portfolio.Margin;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.protocol.RejectReason;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.IntArrayList;

/**
 * Answers what an account that borrows can afford. It keeps no sums that could be out of date, and values the account
 * for each question. That costs a step for each of its assets and open orders, and nothing for an account that has
 * borrowed nothing. Not thread-safe.
 */
public final class Credit {
    private final Identity identity;
    private final Accounts accounts;
    private final Balances balances;
    private final Instruments instruments;
    private final MarginAccounts marginAccounts;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Fees fees;
    private final MarginOutputs outputs;
    private final Portfolio portfolio;
    private final IntArrayList noOrders = new IntArrayList();

    public Credit(CoreTables tables, Fees fees, MarginOutputs outputs) {
        this.identity = tables.identity;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.instruments = tables.instruments;
        this.marginAccounts = tables.marginAccounts;
        this.store = tables.store;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.fees = fees;
        this.outputs = outputs;
        portfolio = new Portfolio(instruments::ofBase);
    }

    /** Returns whether new loans are possible. A prefunded market can still have loans from data version 3. */
    public boolean lends() {
        return !identity.isPrefunded();
    }

    /** Returns the units of an asset that are available for new loans. */
    public long lendable(int assetId) {
        return lends() ? Math.max(0, marginAccounts.lendable(assetId)) : 0;
    }

    /** Sets the currency and the limit of an account. The first margin account makes all mark prices known. */
    public MarginAccount setLimit(int account, int currency, long limit) {
        boolean first = !marginAccounts.exist();
        MarginAccount known = marginAccounts.find(account);
        MarginAccount owner = known == null ? marginAccounts.add(account) : known;
        int oldCurrency = owner.currency;
        long oldLimit = owner.creditLimit;
        owner.currency = currency;
        owner.creditLimit = limit;
        owner.highestLimit = accounts.isBorrower(account) ? Math.max(owner.highestLimit, limit) : limit;
        if (first) {
            instruments.all().forEach(outputs::marked);
        }
        outputs.limitSet(owner, oldCurrency, oldLimit);
        return owner;
    }

    /** Makes a cash account that is about to owe an asset a margin account without a limit. */
    void beforeDebt(int account, int assetId) {
        if (marginAccounts.find(account) == null && accounts.accountId(account) != Accounts.EXCHANGE) {
            List<CoreInstrument> trading = instruments.ofBase(assetId);
            boolean isMoney = trading.isEmpty() || instruments.isQuote(assetId);
            setLimit(account, isMoney ? assetId : trading.getFirst().quoteAssetId, 0);
        }
    }

    /** Values an account. The result is valid until the next call of this class. */
    public Portfolio value(MarginAccount owner) {
        return value(owner, -1, noOrders);
    }

    /** Values an account as if an order, or -1 for none, and some of its exits had released what they hold. */
    public Portfolio value(MarginAccount owner, int without, IntArrayList displaced) {
        portfolio.begin(owner.currency);
        for (int i = 0; i < owner.balances.size(); i += 2) {
            portfolio.addAvailable(owner.balances.getInt(i), balances.available(owner.balances.getInt(i + 1)));
        }
        for (int order = accounts.newestOrder(owner.account); order >= 0; order = orders.older(order)) {
            CoreInstrument instrument = instruments.get(orders.instrumentId(order));
            boolean buy = orders.isBuy(order);
            boolean exit = contingent.isExit(order);
            long held = orders.held(order);
            if (order == without || (exit && displaced.containsInt(order))) {
                portfolio.addAvailable(instrument.heldAssetId(buy), held);
            } else if (buy) {
                portfolio.addBuy(instrument, store.openInAll(order), held, exit);
            } else {
                long limit = store.awaitsStop(order) ? 0 : orders.price(order);
                portfolio.addSell(instrument, store.openInAll(order), limit, held, exit);
            }
        }
        store.step(size(owner));
        return portfolio;
    }

    /** Returns the steps that it takes to value an account. */
    public int size(MarginAccount owner) {
        return owner.balances.size() / 2 + accounts.openOrders(owner.account);
    }

    /** Returns why an account must keep available units of an asset, or NULL_VAL if they may leave. */
    public RejectReason checkOutflow(int account, int assetId, long units) {
        if (accounts.accountId(account) == Accounts.EXCHANGE) {
            return units > 0 && units > marginAccounts.lendable(assetId)
                    ? RejectReason.ASSET_LENT
                    : RejectReason.NULL_VAL;
        }
        if (accounts.isBorrower(account) && !lends()) {
            return RejectReason.LOAN_OUTSTANDING;
        }
        return accounts.isBorrower(account) && value(borrower(account)).surplusWithout(assetId, units) < 0
                ? RejectReason.INSUFFICIENT_MARGIN
                : RejectReason.NULL_VAL;
    }

    /**
     * Returns by how many units the debt of the account that was valued last would grow if a further order held units
     * of an asset.
     */
    public long newLoan(MarginAccount owner, int assetId, long held) {
        return Math.max(0, held - portfolio.available(assetId) - debt(owner, assetId));
    }

    /**
     * Returns how much more money the exchange lends the account that was valued last to buy back what it owes. Friends
     * can name any price for that, so the debt stays within twice the credit limit.
     */
    public long lendableToCover(MarginAccount owner, int assetId) {
        long debt = debt(owner, assetId);
        long lendable = lendable(assetId);
        long value = portfolio.valueOfDebt(assetId, debt + lendable);
        long most = 2 * owner.highestLimit;
        return value <= most ? lendable : Math.max(0, Money.share(debt + lendable, most, value) - debt);
    }

    /**
     * Returns whether the account that was valued last may close lots for an amount in quote units, which includes the
     * fee of a buy. That must leave it some equity. If none is left, it can still trade at the mark price or better
     * with what it has, since that makes nothing worse. That must be the mark price by which the asset is valued.
     */
    public boolean mayClose(MarginAccount owner, CoreInstrument instrument, boolean buy, long lots, long amount) {
        if (portfolio.surplusAfter(Margin.NONE, instrument, buy, lots, amount) >= 0) {
            return true;
        }
        long atMark = instrument.value(instrument.markPrice(), lots);
        return atMark > 0
                && instrument.equals(portfolio.instrument(instrument.baseAssetId))
                && (buy
                        ? amount <= fees.cost(owner.account, instrument, atMark, lots, /* hasLimit= */ true)
                                && newLoan(owner, instrument.quoteAssetId, amount) == 0
                        : amount >= atMark);
    }

    /**
     * Returns the worst price, up to a limit, at which an account may close lots and the exchange can lend it the
     * money, or 0 if there is none.
     *
     * @param order the open order that closes them, or -1
     */
    public long worstPrice(int account, CoreInstrument instrument, boolean buy, int order, long lots, long limit) {
        MarginAccount owner = marginAccounts.find(account);
        if (owner == null || (!buy && !accounts.isBorrower(account))) {
            return limit;
        }
        value(owner, order, noOrders);
        if (bears(owner, instrument, buy, order, lots, limit)) {
            return limit;
        }
        long good = buy ? 0 : Money.MAX;
        long bad = limit;
        while (Math.abs(bad - good) > 1) {
            long middle = (good + bad) >>> 1;
            boolean bears = bears(owner, instrument, buy, order, lots, middle);
            good = bears ? middle : good;
            bad = bears ? bad : middle;
        }
        long price = buy
                ? instrument.book.grid().floor(good)
                : instrument.book.grid().ceil(good);
        return instrument.value(price, lots) == Money.OVERFLOW ? 0 : price;
    }

    private boolean bears(
            MarginAccount owner, CoreInstrument instrument, boolean buy, int order, long lots, long price) {
        long value = instrument.value(price, lots);
        if (value == Money.OVERFLOW) {
            return !buy;
        }
        if (!buy) {
            // A short sale makes things worse even at the mark price, which friends may have walked down.
            return debt(owner, instrument.baseAssetId) > 0
                    ? portfolio.surplusAfter(Margin.NONE, instrument, false, lots, value) >= 0
                    : mayClose(owner, instrument, false, lots, value);
        }
        long cost = order < 0
                ? fees.cost(owner.account, instrument, value, lots, /* hasLimit= */ true)
                : fees.cost(instrument, order, value, lots);
        return cost != Money.OVERFLOW
                && newLoan(owner, instrument.quoteAssetId, cost) <= lendableToCover(owner, instrument.quoteAssetId)
                && mayClose(owner, instrument, true, lots, cost);
    }

    private long debt(MarginAccount owner, int assetId) {
        return Math.max(0, -balances.available(balances.find(owner.account, assetId)));
    }

    private MarginAccount borrower(int account) {
        return Objects.requireNonNull(marginAccounts.find(account), "only a margin account borrows");
    }
}
