/**
 * The data group reads ticks from vendors, files, the exchange or a generator. For each partition P that this process
 * owns, it sends numbered batches to the event bus address {@code ticks.P}.
 */
@NullMarked
package dev.bourse.data;

import org.jspecify.annotations.NullMarked;
