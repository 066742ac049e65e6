/**
 * A crowd of invented traders. The {@link dev.bourse.simulator.crowd.Crowd} is an order flow that plays a
 * {@link dev.bourse.simulator.crowd.CrowdScenario}, and the {@link dev.bourse.simulator.crowd.CrowdHistory} invents the
 * bars of the time before. Opinions are doubles, computed with plain arithmetic and {@link StrictMath}, so that they
 * are the same on every machine. Only whole ticks and lots leave the package.
 */
@NullMarked
package dev.bourse.simulator.crowd;

import org.jspecify.annotations.NullMarked;
