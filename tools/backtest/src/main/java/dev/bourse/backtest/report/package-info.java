/**
 * The page of a backtest. Prices, fills and equity flow in. One HTML text with charts flows out, which needs no script
 * and no other file.
 */
@NullMarked
package dev.bourse.backtest.report;

import org.jspecify.annotations.NullMarked;
