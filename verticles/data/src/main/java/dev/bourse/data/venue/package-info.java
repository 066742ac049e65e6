/**
 * Implements other venues' public market data protocols in plain Java. A {@link dev.bourse.data.venue.Venue} parses
 * messages into events, and a {@link dev.bourse.data.venue.VenueMarket} turns those events into a validated order book,
 * quotes and a trade sequence without gaps or duplicates.
 */
@NullMarked
package dev.bourse.data.venue;

import org.jspecify.annotations.NullMarked;
