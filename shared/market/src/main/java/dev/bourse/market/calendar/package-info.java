/**
 * Trading days, hours, holidays and auctions of markets. A calendar's name or file flows in. Trading days, phases and
 * the bounds of daily, weekly and monthly bars flow out.
 */
@NullMarked
package dev.bourse.market.calendar;

import org.jspecify.annotations.NullMarked;
