/** The command that runs a sandbox. Options flow in, and its address and keys flow out. */
@NullMarked
package dev.bourse.sandbox.command;

import org.jspecify.annotations.NullMarked;
