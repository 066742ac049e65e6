/**
 * A market without people. A {@link dev.bourse.simulator.OrderFlow} reads the outputs of the core and writes commands,
 * like any trader. The {@link dev.bourse.simulator.SimulatedExchange} runs one in virtual time.
 */
@NullMarked
package dev.bourse.simulator;

import org.jspecify.annotations.NullMarked;
