/**
 * Encodes a {@link dev.bourse.market.snapshot.Snapshot} of the exchange or a read model, either as a versioned stream
 * of checksummed blocks or as a state hash.
 */
@NullMarked
package dev.bourse.exchange.snapshot;

import org.jspecify.annotations.NullMarked;
