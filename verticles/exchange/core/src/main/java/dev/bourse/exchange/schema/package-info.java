/**
 * Knows which fields each version of the core's messages has. The file {@code core.xml} and messages of any version
 * flow in, and their lengths and complete messages flow out.
 */
@NullMarked
package dev.bourse.exchange.schema;

import org.jspecify.annotations.NullMarked;
