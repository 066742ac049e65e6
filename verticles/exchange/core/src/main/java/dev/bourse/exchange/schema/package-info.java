/**
 * Knows which fields each version of the core's messages has. Messages of any version flow in, and their lengths and
 * complete messages flow out.
 */
@NullMarked
package dev.bourse.exchange.schema;

import org.jspecify.annotations.NullMarked;
