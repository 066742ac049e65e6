/**
 * Represents an order request, whose attributes are listed in {@code OrderField}. Every API fills in a
 * {@code NewOrder}, which encodes the command. The core decodes it into a reusable {@code OrderIntent}, which
 * {@code risk} validates and {@code core} executes.
 */
@NullMarked
package dev.bourse.exchange.order;

import org.jspecify.annotations.NullMarked;
