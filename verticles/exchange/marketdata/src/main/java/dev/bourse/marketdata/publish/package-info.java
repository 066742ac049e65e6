/**
 * Passes updates from the market thread to the threads that serve clients. They receive the latest snapshot of each
 * instrument and batches of trades.
 */
@NullMarked
package dev.bourse.marketdata.publish;

import org.jspecify.annotations.NullMarked;
