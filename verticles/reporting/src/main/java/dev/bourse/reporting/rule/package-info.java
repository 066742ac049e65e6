/**
 * The business rules of the reports that are not SQL: what a trade does to holdings and positions, and when it settles.
 * Trades and calendars flow in, results flow out.
 */
@NullMarked
package dev.bourse.reporting.rule;

import org.jspecify.annotations.NullMarked;
