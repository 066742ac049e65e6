/**
 * Checks new orders and changes of orders against all rules, and calculates what they must hold. Commands flow in, and
 * a call of the book or the reason for a rejection flows out. A check changes nothing.
 */
@NullMarked
package dev.bourse.exchange.core.admission;

import org.jspecify.annotations.NullMarked;
