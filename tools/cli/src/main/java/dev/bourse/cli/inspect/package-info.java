/**
 * Shows the exchange of an archive as it was at a moment, for {@code ./bourse inspect --at}. The archived journal flows
 * in. Order books, trades, accounts and the analysis of that moment flow out, on loopback only.
 */
@NullMarked
package dev.bourse.cli.inspect;

import org.jspecify.annotations.NullMarked;
