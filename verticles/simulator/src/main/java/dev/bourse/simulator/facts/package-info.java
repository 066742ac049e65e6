/**
 * Measures how much a market looks like a real one. {@link dev.bourse.simulator.facts.MarketFacts} reads the outputs of
 * the core, and has the {@link dev.bourse.simulator.facts.StylizedFact stylized facts} of each instrument.
 */
@NullMarked
package dev.bourse.simulator.facts;

import org.jspecify.annotations.NullMarked;
