/**
 * The simulated traders: {@link dev.bourse.simulator.crowd.Crowd} is an order flow that plays a
 * {@link dev.bourse.simulator.crowd.CrowdScenario}, and {@link dev.bourse.simulator.crowd.CrowdHistory} generates
 * synthetic bars for the period before it. Valuations are doubles computed with basic arithmetic and
 * {@link StrictMath}, so they are identical on every machine. Only whole ticks and lots leave the package.
 */
@NullMarked
package dev.bourse.simulator.crowd;

import org.jspecify.annotations.NullMarked;
