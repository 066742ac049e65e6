/**
 * Computes cost basis and realized P&amp;L from trades, transfers, splits and corrections. Positions and tax reports
 * share this code, so their figures agree.
 */
@NullMarked
package dev.bourse.market.position;

import org.jspecify.annotations.NullMarked;
