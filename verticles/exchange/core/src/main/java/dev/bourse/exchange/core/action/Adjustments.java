package dev.bourse.exchange.core.action;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.AllocationCommands;
import dev.bourse.exchange.core.money.BalanceAdjustments;
import dev.bourse.exchange.core.money.KeyRisk;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.output.OrderOutputs;
import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.BookImage;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AdjustmentCause;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.InstrumentLimitsSetEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.InstrumentLimits;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.CorporateAction.Terms;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Passes a split or a dividend through the state: the prices, limits and orders of all instruments that trade the
 * asset, and all its balances. The work grows with the numbers of accounts and orders, and only an operator can cause
 * it. Not thread-safe.
 */
public final class Adjustments {
    private static final BigInteger MAX = BigInteger.valueOf(Money.MAX);

    private final VersionInForce version;
    private final Identity identity;
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final BlockTrades blockTrades;
    private final Instruments instruments;
    private final MarginAccounts marginAccounts;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final OrderMoney money;
    private final KeyRisk keyRisk;
    private final MarginOutputs marginOutputs;
    private final BalanceAdjustments balanceAdjustments;
    private final TransferCommands transferCommands;
    private final AllocationCommands allocationCommands;
    private final Settlement settlement;

    private final ActionOutputs outputs;
    private final OrderOutputs orderOutputs;
    private final MarketOutputs marketOutputs;

    /** A holder's change in units of the asset and in money. The signs are reversed for a short position. */
    private record Entitlement(int account, BigInteger units, BigInteger money) {}

    public Adjustments(
            CoreTables tables,
            OrderMoney money,
            KeyRisk keyRisk,
            MarginOutputs marginOutputs,
            BalanceAdjustments balanceAdjustments,
            TransferCommands transferCommands,
            AllocationCommands allocationCommands,
            Settlement settlement) {
        this.identity = tables.identity;
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.blockTrades = tables.blockTrades;
        this.instruments = tables.instruments;
        this.marginAccounts = tables.marginAccounts;
        this.store = tables.store;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        version = tables.numbering.version;
        this.money = money;
        this.keyRisk = keyRisk;
        this.marginOutputs = marginOutputs;
        this.balanceAdjustments = balanceAdjustments;
        this.transferCommands = transferCommands;
        this.allocationCommands = allocationCommands;
        this.settlement = settlement;
        outputs = new ActionOutputs(tables.numbering);
        orderOutputs = new OrderOutputs(tables.numbering, orders);
        marketOutputs = new MarketOutputs(tables.numbering);
    }

    /** Returns why a split or a dividend could not take effect now, or NULL_VAL. */
    RejectReason check(CoreInstrument instrument, Terms terms, boolean announced) {
        RejectReason reason = terms.kind() == ActionKind.SPLIT
                ? checkSplit(instrument, terms)
                : checkDividend(instrument, terms, announced);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        BigInteger units = big(assets.total(instrument.baseAssetId));
        BigInteger money = big(assets.total(instrument.quoteAssetId));
        long lot = roundLot(instrument, terms);
        for (Entitlement each : entitlements(instrument, terms)) {
            units = units.add(each.units().abs());
            money = money.add(each.money().abs());
            // An upper bound for the odd lot, which is known only after the orders and transfers are converted.
            BigInteger owned = big(balances.total(balances.find(each.account(), instrument.baseAssetId)));
            BigInteger odd = owned.add(each.units()).abs().min(big(lot - 1));
            if (odd.signum() > 0) {
                units = units.add(odd);
                money = money.subtract(cashInLieu(instrument, terms).apply(odd.multiply(big(-terms.oldShares()))));
            }
        }
        return units.max(money).compareTo(MAX) > 0 ? RejectReason.AMOUNT_OVERFLOW : RejectReason.NULL_VAL;
    }

    /**
     * Applies an action that has passed {@link #check}.
     *
     * @param announce runs after all cancellations and before all adjustments
     */
    void apply(CoreInstrument named, CorporateAction action, Runnable announce) {
        Terms terms = action.terms();
        Adjustment ofAsset = adjustment(named, terms, named);
        List<AdjustedOrder> books = instrumentsOf(named)
                .map(instrument ->
                        new AdjustedOrder(orders, contingent, instrument, adjustment(named, terms, instrument)))
                .filter(book -> book.adjustment.isSplit() || book.adjustment.priceCut() > 0)
                .toList();
        if (ofAsset.isSplit() && version.since(4)) {
            books.forEach(this::keepProtection);
        }
        books.forEach(this::cancelOrders);
        if (ofAsset.isSplit()) {
            transferCommands.cancelUnsent(named.baseAssetId);
            allocationCommands.cancelGiveUps(named.baseAssetId);
        }
        List<Entitlement> entitlements = entitlements(named, terms);
        UnaryOperator<BigInteger> cashInLieu = cashInLieu(named, terms);
        announce.run();
        long markBefore = named.markPrice();
        books.forEach(book -> adjustInstrument(action, book));
        lowerOtherMarks(named, ofAsset, markBefore);
        instrumentsOf(named).forEach(settlement::finalizeTrades);
        // The held amount must never exceed the balance, so balances grow before their orders and shrink after them.
        if (!ofAsset.isReverse()) {
            entitlements.forEach(each -> book(named, action, each));
        }
        books.forEach(book -> adjustOrders(action, book));
        if (ofAsset.isSplit()) {
            transferCommands.split(named.baseAssetId, ofAsset);
        }
        if (ofAsset.isReverse()) {
            entitlements.forEach(each -> book(named, action, each));
        }
        long lot = roundLot(named, terms);
        entitlements.forEach(each -> cashOutOddLot(named, action, each.account(), lot, cashInLieu));
        if (ofAsset.isSplit() && marginAccounts.lendable(named.baseAssetId) < 0) {
            instrumentsOf(named).forEach(this::cancelUncoveredSells);
        }
    }

    /** Returns the multiple of units to which an action rounds balances. It is 1 if odd lots are kept. */
    private long roundLot(CoreInstrument named, Terms terms) {
        if (!version.since(4) || terms.kind() != ActionKind.SPLIT || terms.newShares() % terms.oldShares() == 0) {
            return 1;
        }
        return instrumentsOf(named)
                .filter(each -> !each.delisted)
                .map(each -> big(each.lotBaseUnits))
                .reduce(big(named.lotBaseUnits), BigInteger::gcd)
                .longValue();
    }

    /** The exchange keeps its odd lot, because its shares cover loans and are not for sale. */
    private void cashOutOddLot(
            CoreInstrument named, CorporateAction action, int account, long lot, UnaryOperator<BigInteger> cashInLieu) {
        int balance = balances.find(account, named.baseAssetId);
        long owned = balances.total(balance);
        // Orders hold whole lots, so any other held units belong to sent withdrawals.
        long odd = Math.clamp((owned - balances.held(balance) % lot) % lot, Math.min(owned, 0), Math.max(owned, 0));
        if (odd != 0 && accounts.accountId(account) != Accounts.EXCHANGE) {
            long cash =
                    cashInLieu.apply(product(odd, action.terms().oldShares())).longValue();
            balanceAdjustments.adjust(account, named.baseAssetId, -odd, AdjustmentCause.FRACTION, named, action.id());
            balanceAdjustments.adjust(account, named.quoteAssetId, cash, AdjustmentCause.FRACTION, named, action.id());
        }
    }

    /** Balances and orders are rounded apart, so open short sales can come to need more than the exchange has. */
    private void cancelUncoveredSells(CoreInstrument instrument) {
        for (long orderId : openOrders(instrument, Side.SELL)) {
            int order = orders.find(orderId);
            if (contingent.sellsShort(order)
                    && marginAccounts.lendable(instrument.baseAssetId) < 0
                    && balances.available(balances.find(orders.account(order), instrument.baseAssetId)) < 0) {
                settlement.cancel(instrument, order, CancelReason.CORPORATE_ACTION);
            }
        }
    }

    private RejectReason checkSplit(CoreInstrument instrument, Terms terms) {
        if (Math.min(terms.newShares(), terms.oldShares()) < 1
                || Math.max(terms.newShares(), terms.oldShares()) > CorporateAction.MAX_SHARES
                || terms.newShares() == terms.oldShares()
                || terms.amount() < 0
                || instruments.isQuote(instrument.baseAssetId)) {
            return RejectReason.INVALID_SPLIT;
        }
        boolean fractions = terms.newShares() % terms.oldShares() != 0;
        boolean priced = terms.amount() > 0 || (!identity.isPrefunded() && instrument.marketPrice() != 0);
        return fractions && !priced ? RejectReason.ACTION_NEEDS_PRICE : RejectReason.NULL_VAL;
    }

    /** The price only catches a typing error. Once a dividend is announced, no trade can stop it. */
    private RejectReason checkDividend(CoreInstrument instrument, Terms terms, boolean announced) {
        if (announced && version.since(4)) {
            return RejectReason.NULL_VAL;
        }
        long price = Math.max(instrument.marketPrice(), identity.isPrefunded() ? instrument.markPrice() : 0);
        boolean valid = terms.amount() > 0
                && (price == 0 || adjustment(instrument, terms, instrument).priceCut() < price);
        return valid ? RejectReason.NULL_VAL : RejectReason.INVALID_DIVIDEND;
    }

    private Stream<CoreInstrument> instrumentsOf(CoreInstrument named) {
        return instruments.ofBase(named.baseAssetId).stream();
    }

    /**
     * A dividend lowers prices by whole ticks, rounded up, and not at all if it is less than a tick. An instrument with
     * another quote asset falls by the same fraction of its market price, except in a prefunded market, where two
     * traded prices must not rewrite the limits of other people's orders.
     */
    private Adjustment adjustment(CoreInstrument named, Terms terms, CoreInstrument of) {
        if (terms.kind() == ActionKind.SPLIT) {
            return new Adjustment(terms.newShares(), terms.oldShares(), 0);
        }
        boolean sameMoney = of.quoteAssetId == named.quoteAssetId;
        CoreInstrument inTicksOf = sameMoney ? of : named;
        BigInteger ticks =
                product(terms.amount(), inTicksOf.tickDivisor, sameMoney ? of.lotBaseUnits : of.marketPrice());
        BigInteger divisor = product(
                terms.amountScale(), inTicksOf.tickQuoteUnits, sameMoney ? named.lotBaseUnits : named.marketPrice());
        boolean none = divisor.signum() == 0 || ticks.compareTo(divisor) < 0 || (!sameMoney && identity.isPrefunded());
        return new Adjustment(
                1,
                1,
                none ? 0 : floor(ticks.negate(), divisor).negate().min(MAX).longValue());
    }

    /**
     * Returns what the holders get, sorted by account. Money is rounded down, so the amount that a short account pays
     * is rounded up.
     */
    private List<Entitlement> entitlements(CoreInstrument named, Terms terms) {
        List<Entitlement> found = new ArrayList<>();
        for (int id = 0; id < accounts.ledger().accountEnd(); id++) {
            int account = accounts.find(id);
            long owned = account == Ledger.NONE ? 0 : balances.total(balances.find(account, named.baseAssetId));
            if (owned != 0 && !accounts.isFirm(account)) {
                store.step();
                found.add(entitlement(named, terms, account, owned));
            }
        }
        return found;
    }

    private static Entitlement entitlement(CoreInstrument named, Terms terms, int account, long owned) {
        if (terms.kind() == ActionKind.DIVIDEND) {
            BigInteger divisor = product(named.lotBaseUnits, terms.amountScale());
            return new Entitlement(account, BigInteger.ZERO, floor(product(owned, terms.amount()), divisor));
        }
        BigInteger[] wholeAndRest = product(owned, terms.newShares()).divideAndRemainder(big(terms.oldShares()));
        return new Entitlement(
                account,
                wholeAndRest[0].subtract(big(owned)),
                cashInLieu(named, terms).apply(wholeAndRest[1]));
    }

    /**
     * Fixes the price, and returns the money for {@code parts / oldShares} new units. Only a market that lends falls
     * back to a traded price.
     */
    private static UnaryOperator<BigInteger> cashInLieu(CoreInstrument named, Terms terms) {
        if (terms.amount() > 0) {
            return parts -> floor(
                    parts.multiply(big(terms.amount())),
                    product(terms.newShares(), named.lotBaseUnits, terms.amountScale()));
        }
        long price = named.markPrice() == 0 ? named.marketPrice() : named.markPrice();
        return parts -> floor(
                parts.multiply(product(price, named.tickQuoteUnits)),
                product(terms.newShares(), named.lotBaseUnits, named.tickDivisor));
    }

    private void book(CoreInstrument named, CorporateAction action, Entitlement entitlement) {
        boolean split = action.terms().kind() == ActionKind.SPLIT;
        int account = entitlement.account();
        balanceAdjustments.adjust(
                account, named.baseAssetId, entitlement.units().longValue(), AdjustmentCause.SPLIT, named, action.id());
        balanceAdjustments.adjust(
                account,
                named.quoteAssetId,
                entitlement.money().longValue(),
                split ? AdjustmentCause.FRACTION : AdjustmentCause.DIVIDEND,
                named,
                action.id());
    }

    /**
     * Rounds each account's protective orders as a sum, oldest first, so that they cover as much of its position as
     * before. Suspended exits come last, so that the others never hold more shares than they did.
     */
    private void keepProtection(AdjustedOrder book) {
        Adjustment split = book.adjustment;
        Map<Integer, Long> fractions = new HashMap<>();
        Map<Integer, Long> spent = new HashMap<>();
        List<Integer> protective = LongStream.of(openOrders(book.instrument, Side.BUY))
                .sorted()
                .mapToObj(orders::find)
                .filter(this::isProtective)
                .sorted(Comparator.comparing(contingent::isSuspended))
                .toList();
        for (int order : protective) {
            int position = orders.isBuy(order) ? -orders.accountId(order) : orders.accountId(order);
            long parts = fractions.getOrDefault(position, 0L)
                    + store.openInAll(order) % split.oldShares() * split.newShares() % split.oldShares();
            fractions.put(position, parts % split.oldShares());
            book.protect(order, parts >= split.oldShares() && affordsRoundingUp(book, order, spent));
        }
    }

    private boolean isProtective(int order) {
        return contingent.isExit(order)
                || (orders.hasFlag(order, OrderRecords.STOP) && !orders.isBuy(order) && !contingent.sellsShort(order));
    }

    /** @param spent by account, the cash that its earlier buys need for their extra lots */
    private boolean affordsRoundingUp(AdjustedOrder book, int order, Map<Integer, Long> spent) {
        if (!orders.isBuy(order) || money.holdsNothing(order)) {
            return true;
        }
        int account = orders.account(order);
        long cost = money.required(book.instrument, order, book.adjustment.price(orders.price(order)), 1);
        long cash = balances.available(balances.find(account, book.instrument.quoteAssetId));
        return cost >= 0
                && cost <= cash
                && spent.merge(account, cost, (sum, more) -> Math.min(Money.MAX, sum + more)) <= cash;
    }

    private void cancelOrders(AdjustedOrder order) {
        CoreInstrument instrument = order.instrument;
        for (long orderId : openOrders(instrument, Side.BUY)) {
            if (!order.calculate(orderId)) {
                settlement.cancel(instrument, orders.find(orderId), CancelReason.CORPORATE_ACTION);
            }
        }
    }

    private void adjustInstrument(CorporateAction action, AdjustedOrder prices) {
        CoreInstrument instrument = prices.instrument;
        BookImage book = new BookImage();
        instrument.book.copyTo(book);
        book.lastPrice = prices.marketPrice(book.lastPrice);
        book.marketPrice = prices.marketPrice(book.marketPrice);
        book.referencePrice = prices.marketPrice(book.referencePrice);
        book.tradedLow = prices.marketPrice(book.tradedLow);
        book.tradedHigh = prices.marketPrice(book.tradedHigh);
        instrument.book.restore(book);
        outputs.instrumentAdjusted(action.id(), instrument, prices.adjustment);
        instrument.mark.convert(prices::marketPrice);
        marginOutputs.marked(instrument);
        if (prices.adjustment.isSplit()) {
            splitLimits(instrument, prices.adjustment);
            splitSums(instrument, prices.adjustment);
        }
    }

    /** Old loans are valued at the mark prices, so a dividend lowers those in other currencies by the same fraction. */
    private void lowerOtherMarks(CoreInstrument named, Adjustment adjustment, long markBefore) {
        if (identity.isPrefunded() && !adjustment.isSplit() && named.markPrice() < markBefore) {
            instrumentsOf(named)
                    .filter(other -> other.quoteAssetId != named.quoteAssetId)
                    .forEach(other -> {
                        other.mark.convert(price ->
                                price == 0 ? 0 : Math.max(1, Money.share(price, named.markPrice(), markBefore)));
                        marginOutputs.marked(other);
                    });
        }
    }

    private void splitLimits(CoreInstrument instrument, Adjustment split) {
        InstrumentLimits limits = instrument.limits;
        if (limits.maxOrderQuantity() > 0 || limits.maxPosition() > 0 || limits.maxDayVolume() > 0) {
            InstrumentLimitsSetEncoder output = marketOutputs.limitsBefore(limits);
            limits.set(
                    split.limit(limits.maxOrderQuantity()),
                    limits.maxOrderValue(),
                    split.limit(limits.maxPosition()),
                    split.limit(limits.maxDayVolume()));
            marketOutputs.limitsSet(output, limits, instrument.id);
        }
    }

    /** Converts the lots that accounts and firms have traded today, and those that block accounts can allocate. */
    private void splitSums(CoreInstrument instrument, Adjustment split) {
        for (int id = 0; id < accounts.ledger().accountEnd(); id++) {
            int exposure = exposures.find(id, instrument.holding);
            if (exposure != Exposures.NONE) {
                long traded = exposures.traded(exposure);
                exposures.addTraded(exposure, split.quantity(traded) - traded);
            }
        }
        blockTrades.split(instrument.id, split::quantity);
    }

    /**
     * Each order goes to the end of its new level, in the order of priority, so that all keep their rank. The side
     * whose prices move away from the other comes first, so that no reader sees a crossed book.
     */
    private void adjustOrders(CorporateAction action, AdjustedOrder order) {
        CoreInstrument instrument = order.instrument;
        OrderImage image = order.image;
        for (long orderId : openOrders(instrument, order.adjustment.isReverse() ? Side.SELL : Side.BUY)) {
            long before = store.openInAll(orders.find(orderId));
            order.calculate(orderId);
            instrument.book.rewriteOrder(image);
            if (orders.hasOptions(image.user)) {
                LongUnaryOperator prices = order.hasChanged() ? order::marketPrice : LongUnaryOperator.identity();
                contingent.adjusted(instrument, image.user, order.options, image.remaining(), prices);
            }
            if (order.hasChanged()) {
                money.adjust(instrument, image.user, image.price, before, image.remaining());
                keyRisk.adjusted(image.user, order.adjustment, image.remaining());
                outputs.orderAdjusted(action, instrument.id, order, orders.held(image.user));
            }
            if (order.hasMoved()) {
                orderOutputs.rested(image.user, image.price, image.displayed, image.remaining(), false);
                settlement.reportFunding(instrument, image.user);
            }
        }
    }

    private static long[] openOrders(CoreInstrument instrument, Side first) {
        LongStream.Builder ids = LongStream.builder();
        for (Side side : List.of(first, first.opposite())) {
            instrument.book.visitOrders(side, order -> ids.add(order.orderId));
            instrument.book.visitWaiting(side, order -> ids.add(order.orderId));
        }
        return ids.build().toArray();
    }

    private static BigInteger floor(BigInteger dividend, BigInteger divisor) {
        return dividend.subtract(dividend.mod(divisor)).divide(divisor);
    }

    private static BigInteger product(long... factors) {
        return LongStream.of(factors).mapToObj(BigInteger::valueOf).reduce(BigInteger.ONE, BigInteger::multiply);
    }

    private static BigInteger big(long number) {
        return BigInteger.valueOf(number);
    }
}
