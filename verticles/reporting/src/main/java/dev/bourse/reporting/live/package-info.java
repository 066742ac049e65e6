/**
 * A replica of the exchange's accounts in memory, for rankings that would be too expensive for the exchange itself. It
 * needs no database. Outputs and queries flow in, rows of the live reports flow out.
 *
 * <p>It keeps only what the rankings need: each account's total holdings and open buys. The gateway's model also has
 * reserved amounts, tax lots and the history of orders, which every reporting process would otherwise have to hold.
 */
@NullMarked
package dev.bourse.reporting.live;

import org.jspecify.annotations.NullMarked;
