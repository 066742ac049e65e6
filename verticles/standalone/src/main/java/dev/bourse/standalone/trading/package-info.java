/**
 * Runs the exchange for {@code ./bourse run} in one process, with its gateway, market data, reporting and simulated
 * participants. Settings flow in. Trades flow out to the analysis.
 */
@NullMarked
package dev.bourse.standalone.trading;

import org.jspecify.annotations.NullMarked;
