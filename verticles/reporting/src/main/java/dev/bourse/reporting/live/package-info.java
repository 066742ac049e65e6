/**
 * A replica of the exchange's accounts in memory, for rankings that would be too expensive for the exchange itself. It
 * needs no database. Outputs and queries flow in, rows of the live reports flow out.
 */
@NullMarked
package dev.bourse.reporting.live;

import org.jspecify.annotations.NullMarked;
