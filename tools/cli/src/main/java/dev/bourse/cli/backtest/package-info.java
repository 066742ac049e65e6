/**
 * The {@code backtest} command. Runs a strategy or an engine on market data, and writes result tables and an HTML
 * report.
 */
@NullMarked
package dev.bourse.cli.backtest;

import org.jspecify.annotations.NullMarked;
