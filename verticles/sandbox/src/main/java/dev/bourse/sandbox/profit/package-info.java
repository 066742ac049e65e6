/**
 * What the programs of a sandbox have earned. The executions of the traders' accounts flow in from the gateway's model,
 * and a profit for each currency flows out to the control calls.
 */
@NullMarked
package dev.bourse.sandbox.profit;

import org.jspecify.annotations.NullMarked;
