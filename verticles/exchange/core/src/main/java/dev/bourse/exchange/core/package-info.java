/**
 * The business logic of the exchange as a deterministic state machine, with accounts, risk limits and order books. SBE
 * commands with the time of the log flow into {@link dev.bourse.exchange.core.ExchangeCore#apply apply}, and numbered
 * SBE outputs flow out. The package has no thread, clock, file or random source, so the same commands always give the
 * same outputs and the same state. The work is done by the layers in its subpackages.
 */
@NullMarked
package dev.bourse.exchange.core;

import org.jspecify.annotations.NullMarked;
