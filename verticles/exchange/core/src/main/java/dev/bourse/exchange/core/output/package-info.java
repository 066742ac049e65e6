/** Encodes table records as the core's numbered SBE outputs. It contains no business logic. */
@NullMarked
package dev.bourse.exchange.core.output;

import org.jspecify.annotations.NullMarked;
