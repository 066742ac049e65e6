/**
 * The forms in which the exchange and its models keep a {@link dev.bourse.market.snapshot.Snapshot}: a stream of blocks
 * with version and checksums, or only a hash of the state.
 */
@NullMarked
package dev.bourse.exchange.snapshot;

import org.jspecify.annotations.NullMarked;
