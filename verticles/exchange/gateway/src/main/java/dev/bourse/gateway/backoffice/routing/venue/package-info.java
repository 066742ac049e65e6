/**
 * Consolidates all venues' order books and splits an order into child orders across them. It uses exact decimals,
 * because tick and lot sizes differ between venues.
 */
@NullMarked
package dev.bourse.gateway.backoffice.routing.venue;

import org.jspecify.annotations.NullMarked;
