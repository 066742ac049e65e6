package dev.bourse.reporting.model;

/**
 * An instrument with its book.
 *
 * @param base number of the asset that is traded
 * @param quote number of the asset that buyers pay with
 * @param lotBaseUnits smallest units of the base asset in a lot
 * @param prices the best prices of the book
 */
record TradedInstrument(int base, int quote, long lotBaseUnits, BestPrices prices) {}
