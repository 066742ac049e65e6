/**
 * Authenticates and authorizes the processes that connect to exchange nodes. A process proves its
 * {@link dev.bourse.exchange.access.ProcessRole} with a secret, both in the first frame of each stream and in response
 * to the node's challenge. Connections without a valid secret are ignored.
 */
@NullMarked
package dev.bourse.exchange.access;

import org.jspecify.annotations.NullMarked;
