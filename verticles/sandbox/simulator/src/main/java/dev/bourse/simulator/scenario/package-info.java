/**
 * Configures a simulated market. It reads a YAML scenario or a recording's instruments, and produces the simulated
 * traders, listings and fictional companies.
 */
@NullMarked
package dev.bourse.simulator.scenario;

import org.jspecify.annotations.NullMarked;
