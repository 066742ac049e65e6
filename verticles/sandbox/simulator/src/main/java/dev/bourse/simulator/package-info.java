/**
 * The market simulator. An {@link dev.bourse.simulator.OrderFlow} reads the core's outputs and sends commands like any
 * other trader, and {@link dev.bourse.simulator.SimulatedExchange} runs a flow in virtual time.
 */
@NullMarked
package dev.bourse.simulator;

import org.jspecify.annotations.NullMarked;
