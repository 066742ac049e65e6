/**
 * Replays the journal, which is the cluster's replicated log. It reads a snapshot and the subsequent messages from
 * files or from a node, and reproduces the exchange's state and verified outputs.
 */
@NullMarked
package dev.bourse.exchange.journal;

import org.jspecify.annotations.NullMarked;
