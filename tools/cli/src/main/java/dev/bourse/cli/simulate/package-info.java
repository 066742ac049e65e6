/** The {@code simulate} command, which runs a market in virtual time and writes its trades, news and a report. */
@NullMarked
package dev.bourse.cli.simulate;

import org.jspecify.annotations.NullMarked;
