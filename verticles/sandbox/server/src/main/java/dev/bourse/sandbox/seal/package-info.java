/**
 * Isolates a bot's network, processes and files. {@link dev.bourse.sandbox.seal.SealedNetwork} wraps a command so that
 * venue host names resolve to the sandbox and everything else is blocked.
 * {@link dev.bourse.sandbox.seal.RelayApplication} is the process that forwards the connections.
 */
@NullMarked
package dev.bourse.sandbox.seal;

import org.jspecify.annotations.NullMarked;
