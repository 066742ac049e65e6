package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.matching.BookImage;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.OrderVisitor;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.InstrumentLimits;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.market.snapshot.Snapshot;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An instrument, with its assets, units, fees, limits and order book. Prices are in ticks and quantities in lots. This
 * class converts them into units of the two assets.
 */
public final class CoreInstrument implements PricedInstrument {
    public final int id;
    /** The market whose trading days the instrument follows. */
    public final int marketId;

    public final int baseAssetId;
    public final int quoteAssetId;
    /** Smallest units of the base asset in a lot. */
    public final long lotBaseUnits;
    /**
     * A lot at a price of one tick costs this many smallest units of the quote asset, divided by {@link #tickDivisor}.
     */
    public final long tickQuoteUnits;

    /** Multiplied by the same factor as all prices of the instrument when its ticks become finer. */
    public int tickDivisor = 1;

    /** The divisors so far. Once there are several, each command must state the divisor that it uses. */
    public TickHistory tickHistory = TickHistory.of(1);

    /** Whether the prices of commands need {@code TickChecks}. Plain instruments only pay for one comparison. */
    public boolean checksTicks;

    public long symbolFirst;
    public long symbolLast;
    public final InstrumentLimits limits = new InstrumentLimits();
    public final RecentTrades trades = new RecentTrades();
    public final OrderBook book;

    public final MarkPrice mark = new MarkPrice();
    public MarginTerms marginTerms;
    /** The balance of the exchange in the quote asset, which receives the fees. */
    public final int feeBalance;
    /** Identifies this instrument in the key of each holding that stores an exposure in it. */
    public final int holding;

    /** The fees of accounts without a schedule. */
    public FeeSchedule fees = FeeSchedule.FREE;

    public FeeAsset feeAsset = FeeAsset.QUOTE;

    public AuctionDurations durations = AuctionDurations.DEFAULT;

    /** The instrument's entry in the circuit breaker's index, or null if it is not a member. */
    public @Nullable IndexMember indexMember;

    /** Whether the instrument is permanently delisted. */
    public boolean delisted;
    /**
     * The phase that the instrument enters when a halt of the whole market ends, or null if its phase does not change.
     */
    public @Nullable Phase phaseAfterHalt;
    /** Ends an auction or, after a volatility auction, lets the price band start another one. */
    final PhaseTimers.Timer timer = new PhaseTimers.Timer(this);

    /** Whether the scheduled end of the auction has passed, so that the timer ends it. */
    public boolean awaitsRandomEnd;

    /** Whether the auction was extended, which happens once. */
    public boolean extended;

    /** Whether the instrument closes when the timer ends its auction. */
    public boolean closesAfterAuction;

    /** Whether orders have outlived their expiry time in the running auction, and end with it. */
    public boolean hasOverdueOrders;

    /** Whether the instrument is in the {@link Backlog}. */
    public boolean hasBacklog;

    private final int baseDecimals;
    private Bounds bounds = Bounds.DEFAULT;

    /** Null until the first order with options, so that plain orders only pay for one comparison. */
    private @Nullable PriceTriggers triggers;

    /**
     * The terms of a listing. The instrument copies them into its own fields, which saves each order a memory access.
     */
    public record Listing(
            int id,
            int marketId,
            int baseAssetId,
            int quoteAssetId,
            long lotBaseUnits,
            long tickQuoteUnits,
            long symbolFirst,
            long symbolLast) {}

    public CoreInstrument(Listing listing, Assets assets, OrderBook book, int feeBalance, int holding) {
        id = listing.id();
        marketId = listing.marketId();
        baseAssetId = listing.baseAssetId();
        quoteAssetId = listing.quoteAssetId();
        lotBaseUnits = listing.lotBaseUnits();
        tickQuoteUnits = listing.tickQuoteUnits();
        symbolFirst = listing.symbolFirst();
        symbolLast = listing.symbolLast();
        baseDecimals = assets.decimals(baseAssetId);
        marginTerms = MarginTerms.standard(assets.decimals(quoteAssetId));
        this.book = book;
        this.feeBalance = feeBalance;
        this.holding = holding;
        setBounds(bounds);
    }

    @Override
    public int baseAssetId() {
        return baseAssetId;
    }

    @Override
    public int quoteAssetId() {
        return quoteAssetId;
    }

    @Override
    public int baseDecimals() {
        return baseDecimals;
    }

    @Override
    public long lotBaseUnits() {
        return lotBaseUnits;
    }

    @Override
    public long tickQuoteUnits() {
        return tickQuoteUnits;
    }

    @Override
    public int tickDivisor() {
        return tickDivisor;
    }

    @Override
    public boolean isDelisted() {
        return delisted;
    }

    @Override
    public MarginTerms marginTerms() {
        return marginTerms;
    }

    @Override
    public long marketPrice() {
        return Math.max(0, book.guard().market());
    }

    @Override
    public long markPrice() {
        return mark.price();
    }

    @Override
    public long closingMark() {
        return mark.close();
    }

    /** Returns the asset that an order holds. */
    public int heldAssetId(boolean buy) {
        return buy ? quoteAssetId : baseAssetId;
    }

    public String symbol() {
        return PackedSymbols.text(symbolFirst, symbolLast);
    }

    public Bounds bounds() {
        return bounds;
    }

    /** Sets the bounds, and with them the budget of the book and whether it queues orders. */
    public void setBounds(Bounds newBounds) {
        bounds = newBounds;
        book.budget().set(bounds.maxTrades(), bounds.maxRoundOrders());
        book.setQueuesOrders(bounds.queueOrders() != 0);
    }

    public Listing listing() {
        return new Listing(
                id, marketId, baseAssetId, quoteAssetId, lotBaseUnits, tickQuoteUnits, symbolFirst, symbolLast);
    }

    /** Sets the divisor of the ticks, after the book has got its grid. */
    public void setTicks(TickHistory history) {
        tickHistory = history;
        tickDivisor = history.divisor();
        checksTicks = tickDivisor != 1 || !book.grid().allowsEveryTick();
    }

    /** Returns the value of lots at a price in quote units, rounded up, or {@link Money#OVERFLOW}. */
    public long value(long price, long lots) {
        return roundUp(exactValue(price, lots));
    }

    /** Returns the value of lots at a price in quote units times {@link #tickDivisor}, or {@link Money#OVERFLOW}. */
    public long exactValue(long price, long lots) {
        return Money.multiply(price, lots, tickQuoteUnits);
    }

    /** Converts an exact value into quote units. {@link Money#OVERFLOW} stays as it is. */
    public long roundUp(long exactValue) {
        return tickDivisor == 1 || exactValue < 0 ? exactValue : Math.ceilDiv(exactValue, tickDivisor);
    }

    /** Converts quote units into an exact value. One that would overflow becomes {@link Money#MAX}. */
    public long exact(long quoteUnits) {
        return tickDivisor == 1
                ? quoteUnits
                : quoteUnits > Money.MAX / tickDivisor ? Money.MAX : quoteUnits * tickDivisor;
    }

    /**
     * Converts a price from the time of an earlier divisor into the present ticks, or returns {@link Money#OVERFLOW}.
     */
    long ticksNow(long price, int divisorThen) {
        return Money.multiply(price, tickDivisor / divisorThen);
    }

    /**
     * Returns the price in ticks at which a new market order for an auction is valued. That is the market price for a
     * sell. A buy must be able to pay a fifth more, so that nobody gets a market order's priority without bearing its
     * price risk. Before the first price, the higher of the best bid and the best ask stands in for it, and without
     * them the result is 0.
     */
    public long auctionPrice(boolean buy) {
        long known = book.guard().market();
        long market = Math.clamp(
                known > 0 ? known : Math.max(book.bestPrice(Side.BUY), book.bestPrice(Side.SELL)), 0, Money.MAX);
        return buy ? book.grid().ceil(market + Math.ceilDiv(market, 5)) : market;
    }

    /**
     * Returns the value of a sell in an auction for the risk limits. An auction has no collar, so a sell with any limit
     * is worth at least the market price there.
     */
    public long valueOfSellInAuction(long lots, long valueAtLimit) {
        long atMarket = value(Math.max(0, book.guard().market()), lots);
        return atMarket == Money.OVERFLOW ? Money.MAX : Math.max(valueAtLimit, atMarket);
    }

    /** Returns whether a stop order would trigger as soon as it is accepted. */
    public boolean triggersAtOnce(boolean buy, long stopPrice) {
        return book.preview().triggers(buy ? Side.BUY : Side.SELL, stopPrice);
    }

    /** Converts lots into base units, or returns {@link Money#OVERFLOW}. */
    public long baseUnits(long lots) {
        return lotBaseUnits == 1 ? lots : Money.multiply(lots, lotBaseUnits);
    }

    /** Converts base units into whole lots, rounded towards 0. */
    public long lots(long baseUnits) {
        return lotBaseUnits == 1 ? baseUnits : baseUnits / lotBaseUnits;
    }

    /** Returns the policy of the book as messages name it. */
    public MatchingPolicy matchingPolicy() {
        return MatchingPolicy.get((short) book.policy().code());
    }

    public boolean hasTriggers() {
        return triggers != null;
    }

    /** Returns the triggers, and creates them if there are none yet. */
    public PriceTriggers triggers() {
        if (triggers == null) {
            triggers = new PriceTriggers();
        }
        return triggers;
    }

    /** Saves or loads what can change, and the book with its orders by priority. */
    public void transfer(Snapshot snapshot, OrderRecords orders) {
        fees = fees.transfer(snapshot);
        delisted = snapshot.flag("delisted", delisted);
        int none = Phase.values().length;
        int due = snapshot.integer(
                "phase after the halt", phaseAfterHalt == null ? none : phaseAfterHalt.code(), 0, none);
        phaseAfterHalt = due == none ? null : Phase.of(due);
        timer.key = snapshot.number("timer", timer.key);
        awaitsRandomEnd = snapshot.flag("awaits its random end", awaitsRandomEnd);
        extended = snapshot.flag("extended", extended);
        hasOverdueOrders = snapshot.flag("has overdue orders", hasOverdueOrders);
        feeAsset = snapshot.value("fee asset", feeAsset);
        durations = snapshot.value("durations", durations);
        marginTerms = snapshot.value("margin terms", marginTerms);
        mark.transfer(snapshot);
        closesAfterAuction = snapshot.flag("closes after the auction", closesAfterAuction);
        limits.transfer(snapshot);
        trades.transfer(snapshot);
        setBounds(snapshot.value("bounds", bounds));
        BookImage image = new BookImage();
        book.copyTo(image);
        image.transfer(snapshot);
        if (snapshot.isLoading()) {
            book.restore(image);
        }
        setTicks(snapshot.value("tick divisors", tickHistory));
        for (Side side : Side.values()) {
            transferOrders(snapshot, orders, side, book.orderCount(side), book::visitOrders);
            transferOrders(snapshot, orders, side, book.waitingCount(side), book::visitWaiting);
        }
    }

    private void transferOrders(
            Snapshot snapshot, OrderRecords orders, Side side, int saved, BiConsumer<Side, OrderVisitor> visit) {
        int count = snapshot.integer("orders of a side", saved, 0, OrderBook.MAX_ORDERS_PER_SIDE);
        if (!snapshot.isLoading()) {
            visit.accept(side, order -> order.transfer(snapshot));
            return;
        }
        OrderImage order = new OrderImage();
        order.side = side;
        for (int i = 0; i < count; i++) {
            order.transfer(snapshot);
            order.orderId = orders.orderId(order.user);
            order.accountId = orders.accountId(order.user);
            book.restoreOrder(order);
        }
    }
}
