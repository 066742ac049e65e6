/**
 * Measures how realistic a market is. {@link dev.bourse.simulator.facts.MarketFacts} reads the core's outputs and
 * computes each instrument's {@link dev.bourse.simulator.facts.StylizedFact stylized facts}.
 */
@NullMarked
package dev.bourse.simulator.facts;

import org.jspecify.annotations.NullMarked;
