/**
 * The public market data protocols of other venues, in plain Java. A {@link dev.bourse.data.venue.Venue} translates
 * messages to events. A {@link dev.bourse.data.venue.VenueMarket} turns the events into a checked order book, quotes,
 * and trades without gaps or repetitions.
 */
@NullMarked
package dev.bourse.data.venue;

import org.jspecify.annotations.NullMarked;
