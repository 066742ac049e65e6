/**
 * Validates new and amended orders and calculates how much they must reserve. A command either proceeds to the order
 * book or is rejected with a reason. Validation has no side effects.
 */
@NullMarked
package dev.bourse.exchange.core.admission;

import org.jspecify.annotations.NullMarked;
