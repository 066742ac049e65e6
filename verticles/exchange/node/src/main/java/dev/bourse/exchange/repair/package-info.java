/**
 * Verifies a node's files at startup and in the background, repairs damage, and fetches missing data from other nodes.
 * {@link dev.bourse.exchange.repair.NodeRepair} decides when the node may take part in elections.
 */
@NullMarked
package dev.bourse.exchange.repair;

import org.jspecify.annotations.NullMarked;
