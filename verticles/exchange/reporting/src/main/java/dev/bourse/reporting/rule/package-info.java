/**
 * The reporting rules that are not written in SQL. Given a trade and a calendar, they determine the effect on holdings
 * and positions, and the settlement date.
 */
@NullMarked
package dev.bourse.reporting.rule;

import org.jspecify.annotations.NullMarked;
