/**
 * The messages exchanged between verticle groups: immutable batches of ticks, states or signals for one partition. The
 * codec converts them to and from a versioned binary format.
 */
@NullMarked
package dev.bourse.market.message;

import org.jspecify.annotations.NullMarked;
