/**
 * Hosts read models, which consume the exchange's outputs and serve queries from other threads. After a restart, a
 * model resumes from its latest snapshot, from output 1, or from the exchange's state.
 */
@NullMarked
package dev.bourse.exchange.follow;

import org.jspecify.annotations.NullMarked;
