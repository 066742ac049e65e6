/**
 * An order as its client asks for it. {@code OrderField} lists its attributes, and every API fills a {@code NewOrder},
 * which writes the command. The core reads that command into the reusable {@code OrderIntent}, which the package
 * {@code risk} checks and {@code core} executes.
 */
@NullMarked
package dev.bourse.exchange.order;

import org.jspecify.annotations.NullMarked;
