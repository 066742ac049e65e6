/** The commands that change the history. Files of market data flow in, and rows that SQL can query flow out. */
@NullMarked
package dev.bourse.cli.history;

import org.jspecify.annotations.NullMarked;
