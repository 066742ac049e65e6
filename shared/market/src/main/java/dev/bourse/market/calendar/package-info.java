/**
 * Trading calendars, with hours, holidays and auctions. A calendar is loaded by name or from a file, and provides
 * trading days, phases and the boundaries of daily, weekly and monthly bars.
 */
@NullMarked
package dev.bourse.market.calendar;

import org.jspecify.annotations.NullMarked;
