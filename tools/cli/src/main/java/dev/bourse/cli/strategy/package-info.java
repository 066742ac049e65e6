/**
 * Strategies in Python. A strategy runs in a process of its own, and takes turns with its market on a socket. The lines
 * are described in {@code docs/reference/protocol/strategy.md}.
 */
@NullMarked
package dev.bourse.cli.strategy;

import org.jspecify.annotations.NullMarked;
