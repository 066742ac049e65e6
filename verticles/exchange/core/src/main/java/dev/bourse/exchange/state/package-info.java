/**
 * Defines the inputs to a read model. A model starts from the core's state at a given output or from a saved model,
 * then receives every later output, dispatched by type.
 */
@NullMarked
package dev.bourse.exchange.state;

import org.jspecify.annotations.NullMarked;
