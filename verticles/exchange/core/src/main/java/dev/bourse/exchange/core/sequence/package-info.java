/**
 * The command that the core is applying: its number, its time, the ids that it names, and the version of the rules in
 * force. Every output gets its number here, and leaves the core here. It is the lowest layer of the core.
 */
@NullMarked
package dev.bourse.exchange.core.sequence;

import org.jspecify.annotations.NullMarked;
