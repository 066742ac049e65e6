/**
 * The orders of a FIX session. Messages flow in and become numbered commands. Outputs of the exchange flow in and
 * become reports, the same ones in any process that has the same state.
 */
@NullMarked
package dev.bourse.fix.order;

import org.jspecify.annotations.NullMarked;
