/**
 * Feeds read ticks from vendors, files or the exchange, or generate them, and pass them to the batchers for the
 * partitions that this process owns. All feeds run on the data verticle's context, apart from the threads that read
 * files and the exchange.
 */
@NullMarked
package dev.bourse.data.feed;

import org.jspecify.annotations.NullMarked;
