package dev.bourse.reporting.live;

import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;

/** An exact sum that may exceed the range of a long. Used by one thread. */
final class ExactSum {
    private static final long FOLD = 1L << 62;

    private BigInteger folded = BigInteger.ZERO;
    private long rest;

    /** Adds an amount of at most 2^62. */
    void add(long amount) {
        if (rest >= FOLD || rest <= -FOLD) {
            folded = folded.add(BigInteger.valueOf(rest));
            rest = 0;
        }
        rest += amount;
    }

    void clear() {
        folded = BigInteger.ZERO;
        rest = 0;
    }

    void transfer(Snapshot snapshot) {
        folded = snapshot.value("sum", value()).subtract(BigInteger.valueOf(snapshot.isLoading() ? 0 : rest));
    }

    BigInteger value() {
        return folded.add(BigInteger.valueOf(rest));
    }
}
