/**
 * Translates a FIX session's order messages into numbered commands, and the exchange's outputs into execution reports.
 * Any process with the same state produces identical reports.
 */
@NullMarked
package dev.bourse.fix.order;

import org.jspecify.annotations.NullMarked;
