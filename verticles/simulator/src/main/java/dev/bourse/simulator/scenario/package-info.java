/**
 * Describes a simulated market to those who run it. A scenario in YAML or the instruments of a recording flow in, and
 * the crowd, the listing and the invented companies flow out.
 */
@NullMarked
package dev.bourse.simulator.scenario;

import org.jspecify.annotations.NullMarked;
