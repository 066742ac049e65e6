/** The {@code history} command, which imports market data files into tables that can be queried with SQL. */
@NullMarked
package dev.bourse.cli.history;

import org.jspecify.annotations.NullMarked;
