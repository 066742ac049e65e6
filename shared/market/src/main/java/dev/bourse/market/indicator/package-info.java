/**
 * Technical indicators such as RSI and MACD. Bars flow in, oldest first. The values at each bar flow out to engines,
 * files and the page.
 */
@NullMarked
package dev.bourse.market.indicator;

import org.jspecify.annotations.NullMarked;
