/**
 * Engines that are Python programs, each in a child process. States flow to it over a local socket, and classes flow
 * back. docs/reference/protocol/engine.md describes the messages.
 */
@NullMarked
package dev.bourse.classification.python;

import org.jspecify.annotations.NullMarked;
