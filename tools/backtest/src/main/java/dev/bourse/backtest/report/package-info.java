/** Renders a backtest's prices, fills and equity as a self-contained HTML report with charts and no scripts. */
@NullMarked
package dev.bourse.backtest.report;

import org.jspecify.annotations.NullMarked;
