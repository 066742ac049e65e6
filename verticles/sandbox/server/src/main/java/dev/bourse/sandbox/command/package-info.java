/**
 * The {@code bourse sandbox} command. It starts a sandbox from command-line options, then either prints its address and
 * keys or runs a bot against it.
 */
@NullMarked
package dev.bourse.sandbox.command;

import org.jspecify.annotations.NullMarked;
