/**
 * Measures whether signals beat the market. Signals and split-adjusted prices flow into a {@code Scorer}, one date at a
 * time. Forward returns with confidence intervals flow out. They are statistics, not money, so they use floating point.
 */
@NullMarked
package dev.bourse.market.score;

import org.jspecify.annotations.NullMarked;
