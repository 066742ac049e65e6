/**
 * A replica of the exchange for queries over all accounts, which would be too expensive for the exchange itself.
 * Outputs and queries flow in, answers for operators and auditors flow out.
 */
@NullMarked
package dev.bourse.reporting.live;

import org.jspecify.annotations.NullMarked;
