/** The command {@code simulate}: runs a market in virtual time, and writes its trades, its news and a report. */
@NullMarked
package dev.bourse.cli.simulate;

import org.jspecify.annotations.NullMarked;
