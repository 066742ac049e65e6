/** The command {@code backtest}. Recorded files and an engine flow in. Tables and a page with the results flow out. */
@NullMarked
package dev.bourse.cli.backtest;

import org.jspecify.annotations.NullMarked;
