/**
 * The exchange's business logic, implemented as a deterministic state machine whose layers are the subpackages.
 * {@link dev.bourse.exchange.core.ExchangeCore#apply apply} takes an SBE command with its log timestamp and emits
 * numbered SBE outputs. The core uses no threads, clocks, files or external randomness, so the same commands always
 * produce the same outputs and state.
 */
@NullMarked
package dev.bourse.exchange.core;

import org.jspecify.annotations.NullMarked;
