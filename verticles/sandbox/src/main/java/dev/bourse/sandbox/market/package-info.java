/**
 * The core of the exchange with its order flow, in a time that calls drive. Commands of the gateways and calls that
 * drive the market flow in, and numbered outputs flow out.
 */
@NullMarked
package dev.bourse.sandbox.market;

import org.jspecify.annotations.NullMarked;
