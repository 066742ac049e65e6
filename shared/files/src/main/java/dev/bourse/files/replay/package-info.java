/**
 * Reads market-by-order and market-by-price recordings through {@link ReplayFiles}. A reader for each format rebuilds
 * the venue's order book and emits its changes as normalized events.
 */
@NullMarked
package dev.bourse.files.replay;

import org.jspecify.annotations.NullMarked;
