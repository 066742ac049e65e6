/** Reads the scenario of a simulated market from a file in YAML, for a simulation and for a running market. */
@NullMarked
package dev.bourse.standalone.scenario;

import org.jspecify.annotations.NullMarked;
