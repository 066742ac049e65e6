/**
 * Runs Python strategies. A strategy runs in a separate process, in lockstep with its market over a socket. See
 * {@code docs/reference/protocol/strategy.md} for the protocol.
 */
@NullMarked
package dev.bourse.cli.strategy;

import org.jspecify.annotations.NullMarked;
