/**
 * Computes derived topics: the index, spreads, pairs, baskets, sectors and ratings. Each partition records its
 * instruments' closing prices, and a single calculator combines them into ticks for the topics.
 */
@NullMarked
package dev.bourse.state.derived;

import org.jspecify.annotations.NullMarked;
