/**
 * Keeps a node's directory whole. It checks the files before the node starts and in the background, repairs them, and
 * fetches from the other nodes what the node lacks. {@link dev.bourse.exchange.repair.NodeRepair} decides when the node
 * may take part in elections.
 */
@NullMarked
package dev.bourse.exchange.repair;

import org.jspecify.annotations.NullMarked;
