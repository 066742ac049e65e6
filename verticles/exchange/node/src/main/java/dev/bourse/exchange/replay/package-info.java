/**
 * Implements the {@code replay} command. It reads a journal from an archive or a node directory, and prints the outputs
 * and the exchange's state after any command.
 */
@NullMarked
package dev.bourse.exchange.replay;

import org.jspecify.annotations.NullMarked;
