/**
 * Enforces four-eyes approval in a real market. One operator proposes a sensitive request, which is passed to the
 * responsible feature once a second operator approves it.
 */
@NullMarked
package dev.bourse.gateway.backoffice.proposals;

import org.jspecify.annotations.NullMarked;
