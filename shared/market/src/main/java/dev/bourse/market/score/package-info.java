/**
 * Measures whether signals beat the market. A {@code Scorer} takes signals and split-adjusted prices one date at a
 * time, and computes forward returns with confidence intervals. These are statistics rather than money, so they use
 * floating point.
 */
@NullMarked
package dev.bourse.market.score;

import org.jspecify.annotations.NullMarked;
