/**
 * Replays a recorded market into the order book so that others can trade against it. It turns recorded events and the
 * core's outputs into commands.
 */
@NullMarked
package dev.bourse.simulator.replay;

import org.jspecify.annotations.NullMarked;
