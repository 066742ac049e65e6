/**
 * Runs the exchange for {@code ./bourse run} in one process with its gateway, market data, reporting and simulated
 * traders. Its trades feed the signal pipeline.
 */
@NullMarked
package dev.bourse.standalone.trading;

import org.jspecify.annotations.NullMarked;
