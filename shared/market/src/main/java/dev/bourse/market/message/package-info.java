/**
 * The messages between the groups: immutable batches of ticks, states and signals, each of one partition. The codec
 * converts them from and to a binary form with a version.
 */
@NullMarked
package dev.bourse.market.message;

import org.jspecify.annotations.NullMarked;
