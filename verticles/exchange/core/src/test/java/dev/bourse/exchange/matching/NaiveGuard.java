package dev.bourse.exchange.matching;

import java.math.BigInteger;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Price band and collar of the {@link NaiveBook}. */
final class NaiveGuard {
    private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private final NaiveBook book;

    /** The price of the last trade, or the reference price if that was set later. */
    @Nullable
    Long market;

    @Nullable
    Long reference;

    int collarBps;
    int bandBps;
    boolean interrupts = true;

    NaiveGuard(NaiveBook book) {
        this.book = book;
    }

    /** Copies the price limits for a try-out, which starts no auction. */
    void copy(NaiveGuard guard) {
        market = guard.market;
        reference = guard.reference;
        collarBps = guard.collarBps;
        bandBps = guard.bandBps;
        interrupts = false;
    }

    void traded(long price) {
        market = price;
        if (reference == null) {
            moveReference(price);
        }
    }

    void interrupt(long price) {
        if (interrupts) {
            interrupts = false;
            Phase from = book.phase;
            book.setPhase(Phase.VOLATILITY_AUCTION);
            book.listener.phaseChanged(0, from, book.phase, /* byPriceBand= */ true);
        }
    }

    void moveReference(long price) {
        long before = reference == null ? OrderBook.NO_PRICE : reference;
        reference = price;
        if (before != price && bandBps != 0) {
            book.listener.referenceMoved(0, before, price);
        }
    }

    boolean isOutside(long price) {
        return bandBps != 0
                && reference != null
                && BigInteger.valueOf(price)
                                .subtract(BigInteger.valueOf(reference))
                                .abs()
                                .compareTo(distance(reference, bandBps))
                        > 0;
    }

    boolean isInDoubleBand(long price) {
        return bandBps != 0
                && reference != null
                && price >= beyond(Side.SELL, reference, 2 * bandBps)
                && price <= beyond(Side.BUY, reference, 2 * bandBps);
    }

    /** Returns the worst price for an order without a limit, or null for any price. */
    @Nullable
    Long worst(Side side) {
        Long bid = book.buys.isEmpty() ? null : (Long) book.buys.getFirst().price;
        Long ask = book.sells.isEmpty() ? null : (Long) book.sells.getFirst().price;
        Long around = market;
        if (market == null) {
            around = side == Side.BUY ? ask : bid;
        } else if (side == Side.BUY && bid != null && market < bid) {
            around = bid;
        } else if (side == Side.SELL && ask != null && market > ask) {
            around = ask;
        }
        return around == null ? null : collar(side, around);
    }

    @Nullable
    Long collar(Side side, long around) {
        return collarBps == 0 ? null : (Long) beyond(side, around, collarBps);
    }

    /** Returns the highest price of the band for a buy, and the lowest for a sell. */
    long edge(Side side) {
        return beyond(side, Objects.requireNonNull(reference), bandBps);
    }

    private static long beyond(Side side, long around, int bps) {
        BigInteger far = distance(around, bps);
        BigInteger worst = BigInteger.valueOf(around).add(side == Side.BUY ? far : far.negate());
        return worst.min(MAX).max(MAX.negate()).longValueExact();
    }

    private static BigInteger distance(long from, int bps) {
        return BigInteger.valueOf(from).abs().multiply(BigInteger.valueOf(bps)).divide(BigInteger.valueOf(10_000));
    }
}
