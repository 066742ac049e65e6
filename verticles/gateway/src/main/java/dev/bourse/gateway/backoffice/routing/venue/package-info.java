/**
 * The global book and the choice of venues. The books of all venues and an order flow in, a decision with its child
 * orders flows out. Numbers are exact decimals, because each venue has its own steps.
 */
@NullMarked
package dev.bourse.gateway.backoffice.routing.venue;

import org.jspecify.annotations.NullMarked;
