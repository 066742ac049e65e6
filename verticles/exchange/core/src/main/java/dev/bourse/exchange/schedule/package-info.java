/**
 * Schedules the exchange's trading days. It compares a calendar with the transitions that the core has already planned,
 * and produces commands with UTC times.
 */
@NullMarked
package dev.bourse.exchange.schedule;

import org.jspecify.annotations.NullMarked;
