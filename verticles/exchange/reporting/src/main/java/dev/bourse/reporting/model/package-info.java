/**
 * Converts the exchange's outputs into report rows, with one batch per transaction. Only open orders, instruments and
 * best prices are kept in memory.
 */
@NullMarked
package dev.bourse.reporting.model;

import org.jspecify.annotations.NullMarked;
