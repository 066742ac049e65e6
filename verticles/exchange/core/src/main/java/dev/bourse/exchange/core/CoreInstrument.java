package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.BookImage;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.OrderVisitor;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.InstrumentLimits;
import dev.bourse.market.snapshot.Snapshot;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An instrument, with its assets, units, fees, limits and order book. Prices are in ticks and quantities in lots. This
 * class converts them into units of the two assets.
 */
final class CoreInstrument {
    private static final int NO_PHASE = Phase.values().length;

    final int id;
    /** The market whose trading days the instrument follows. */
    final int marketId;

    final int baseAssetId;
    final int quoteAssetId;
    /** Smallest units of the base asset in a lot. */
    final long lotBaseUnits;
    /** Smallest units of the quote asset that a lot costs at a price of one tick. */
    final long tickQuoteUnits;

    final long symbolFirst;
    final long symbolLast;
    final InstrumentLimits limits = new InstrumentLimits();
    final OrderBook book;
    /** The balance of the exchange in the quote asset, which receives the fees. */
    final int feeBalance;
    /** The instrument's part of the keys of the holdings with its exposures. */
    final int holding;

    int makerFeeBps;
    int takerFeeBps;
    /** Whether the instrument is permanently delisted. */
    boolean delisted;
    /**
     * The phase that the instrument enters when a halt of the whole market ends, or null if its phase does not change.
     */
    @Nullable
    Phase phaseAfterHalt;
    /**
     * The time at which a volatility auction ends or, after that, the price band may start another one.
     * {@link Long#MAX_VALUE} for none.
     */
    long timer = Long.MAX_VALUE;

    /** Whether the instrument is in the {@link Backlog}. */
    boolean hasBacklog;

    private Bounds bounds = Bounds.DEFAULT;

    /** Null until the first order with options, so that plain orders only pay for one comparison. */
    private @Nullable PriceTriggers triggers;

    /** What never changes after an instrument was listed. The instrument has copies, which save orders an access. */
    record Listing(
            int id,
            int marketId,
            int baseAssetId,
            int quoteAssetId,
            long lotBaseUnits,
            long tickQuoteUnits,
            long symbolFirst,
            long symbolLast) {}

    CoreInstrument(Listing listing, OrderBook book, int feeBalance, int holding) {
        id = listing.id();
        marketId = listing.marketId();
        baseAssetId = listing.baseAssetId();
        quoteAssetId = listing.quoteAssetId();
        lotBaseUnits = listing.lotBaseUnits();
        tickQuoteUnits = listing.tickQuoteUnits();
        symbolFirst = listing.symbolFirst();
        symbolLast = listing.symbolLast();
        this.book = book;
        this.feeBalance = feeBalance;
        this.holding = holding;
        setBounds(bounds);
    }

    Bounds bounds() {
        return bounds;
    }

    void setBounds(Bounds newBounds) {
        bounds = newBounds;
        book.budget().set(bounds.maxTrades(), bounds.maxRoundOrders());
    }

    Listing listing() {
        return new Listing(
                id, marketId, baseAssetId, quoteAssetId, lotBaseUnits, tickQuoteUnits, symbolFirst, symbolLast);
    }

    /** Returns the value of lots at a price in quote units, or {@link Money#OVERFLOW}. */
    long value(long price, long lots) {
        return Money.multiply(price, lots, tickQuoteUnits);
    }

    /** Converts lots into base units, or returns {@link Money#OVERFLOW}. */
    long baseUnits(long lots) {
        return lotBaseUnits == 1 ? lots : Money.multiply(lots, lotBaseUnits);
    }

    /** Converts base units of 0 or more into whole lots. */
    long lots(long baseUnits) {
        return lotBaseUnits == 1 ? baseUnits : baseUnits / lotBaseUnits;
    }

    /** Returns the highest fee that a new order can pay. Only an order with a limit can become a maker. */
    int highestFeeBps(boolean hasLimit) {
        return hasLimit ? Math.max(makerFeeBps, takerFeeBps) : takerFeeBps;
    }

    /** Returns the policy of the book as messages name it. */
    MatchingPolicy matchingPolicy() {
        return MatchingPolicy.get((short) book.policy().code());
    }

    boolean hasTriggers() {
        return triggers != null;
    }

    PriceTriggers triggers() {
        if (triggers == null) {
            triggers = new PriceTriggers();
        }
        return triggers;
    }

    /** Saves or loads what can change, and the book with its orders by priority. Their records are loaded before. */
    void transfer(Snapshot snapshot, OrderRecords orders) {
        makerFeeBps = snapshot.integer("maker fee", makerFeeBps, 0, Money.FULL_BPS);
        takerFeeBps = snapshot.integer("taker fee", takerFeeBps, 0, Money.FULL_BPS);
        delisted = snapshot.flag("delisted", delisted);
        int due = snapshot.integer(
                "phase after the halt", phaseAfterHalt == null ? NO_PHASE : phaseAfterHalt.code(), 0, NO_PHASE);
        phaseAfterHalt = due == NO_PHASE ? null : Phase.of(due);
        timer = snapshot.number("timer", timer);
        limits.transfer(snapshot);
        setBounds(snapshot.value("bounds", bounds));
        BookImage image = new BookImage();
        book.copyTo(image);
        image.transfer(snapshot);
        if (snapshot.isLoading()) {
            book.restore(image);
        }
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
