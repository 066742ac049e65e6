/**
 * The Bourse CLI. Parses arguments, delegates to a verticle group or a tool, prints the result and returns an exit
 * code.
 */
@NullMarked
package dev.bourse.cli;

import org.jspecify.annotations.NullMarked;
