/**
 * Runs a core in the caller's thread, without a journal. Commands and the time flow in, and outputs flow out.
 * Simulations, the sandbox, the check of a market file and tests all run their exchange in this way.
 */
@NullMarked
package dev.bourse.exchange.driver;

import org.jspecify.annotations.NullMarked;
