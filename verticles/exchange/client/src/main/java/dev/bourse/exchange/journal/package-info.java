/**
 * Replays the journal, which is the log of the cluster. A snapshot and the messages after it flow in, from files or
 * from a node. The state of the exchange and its verified outputs flow out.
 */
@NullMarked
package dev.bourse.exchange.journal;

import org.jspecify.annotations.NullMarked;
