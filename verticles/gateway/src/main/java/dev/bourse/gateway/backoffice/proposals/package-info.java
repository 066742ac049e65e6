/**
 * The second operator: what no operator of a real market may do alone, and the proposals by which two do it together.
 * Calls of operators flow in, and flow on to the other features once they are allowed.
 */
@NullMarked
package dev.bourse.gateway.backoffice.proposals;

import org.jspecify.annotations.NullMarked;
