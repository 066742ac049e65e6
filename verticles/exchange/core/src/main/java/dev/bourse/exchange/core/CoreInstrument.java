package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.risk.InstrumentLimits;
import org.jspecify.annotations.Nullable;

/**
 * An instrument, with its assets, units, fees, limits and order book. Prices are in ticks and quantities in lots. This
 * class converts them into units of the two assets.
 */
final class CoreInstrument {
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

    /** Null until the first order with options, so that plain orders only pay for one comparison. */
    private @Nullable PriceTriggers triggers;

    CoreInstrument(
            int id,
            int marketId,
            int baseAssetId,
            int quoteAssetId,
            long lotBaseUnits,
            long tickQuoteUnits,
            long symbolFirst,
            long symbolLast,
            OrderBook book,
            int feeBalance,
            int holding) {
        this.id = id;
        this.marketId = marketId;
        this.baseAssetId = baseAssetId;
        this.quoteAssetId = quoteAssetId;
        this.lotBaseUnits = lotBaseUnits;
        this.tickQuoteUnits = tickQuoteUnits;
        this.symbolFirst = symbolFirst;
        this.symbolLast = symbolLast;
        this.book = book;
        this.feeBalance = feeBalance;
        this.holding = holding;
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
}
