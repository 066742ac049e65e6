/**
 * Runs a core on the caller's thread without a journal. The caller supplies commands and the time, and receives
 * outputs. Simulations, the sandbox, market file validation and tests all use this driver.
 */
@NullMarked
package dev.bourse.exchange.driver;

import org.jspecify.annotations.NullMarked;
