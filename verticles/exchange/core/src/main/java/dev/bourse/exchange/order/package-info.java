/**
 * A new order as the client asked for it, with its options. A place command flows in, and reusable objects with its
 * fields flow out. The package {@code risk} checks them, and {@code core} executes them.
 */
@NullMarked
package dev.bourse.exchange.order;

import org.jspecify.annotations.NullMarked;
