/**
 * Runs each Python engine in a child process, sending states and receiving classes over a local socket. See
 * docs/reference/protocol/engine.md for the protocol.
 */
@NullMarked
package dev.bourse.classification.python;

import org.jspecify.annotations.NullMarked;
