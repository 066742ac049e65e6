/**
 * Generates a seeded trading session for benchmarks, tests and demos. It emits the commands that set up the exchange,
 * then trading commands based on the core's outputs.
 */
@NullMarked
package dev.bourse.exchange.simulation;

import org.jspecify.annotations.NullMarked;
