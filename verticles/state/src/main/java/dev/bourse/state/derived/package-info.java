/**
 * Derived topics: the index, spreads, pairs, baskets, sectors and ratings. Each partition notes the closing prices of
 * its instruments. One calculator turns those of all partitions into ticks of the topics.
 */
@NullMarked
package dev.bourse.state.derived;

import org.jspecify.annotations.NullMarked;
