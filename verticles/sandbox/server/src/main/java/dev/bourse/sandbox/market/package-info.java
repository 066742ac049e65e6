/**
 * Runs the exchange core and its order flow on a controllable clock. It takes gateway commands and control requests,
 * and produces sequenced outputs.
 */
@NullMarked
package dev.bourse.sandbox.market;

import org.jspecify.annotations.NullMarked;
