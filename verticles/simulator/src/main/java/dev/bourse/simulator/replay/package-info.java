/**
 * Plays a recorded market into the order book, where others can trade with it. Events of a recording and outputs of the
 * core flow in, and commands flow out.
 */
@NullMarked
package dev.bourse.simulator.replay;

import org.jspecify.annotations.NullMarked;
