/**
 * The WebSocket on which programs subscribe to the analysis by patterns of symbols. The market view, the log of signals
 * and news flow in. Each client gets the part that it has selected, as fast as it reads.
 */
@NullMarked
package dev.bourse.web.stream;

import org.jspecify.annotations.NullMarked;
