/**
 * Schedules the exchange's trading days. A calendar and the planned transitions of the core flow in. Commands with
 * times in UTC flow out.
 */
@NullMarked
package dev.bourse.exchange.schedule;

import org.jspecify.annotations.NullMarked;
