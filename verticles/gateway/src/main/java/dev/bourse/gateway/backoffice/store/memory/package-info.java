/**
 * The gateway's stores in memory, for a market that ends with its process. They follow the same rules as those in the
 * database, and can be copied, so that a sandbox goes back to an earlier state.
 */
@NullMarked
package dev.bourse.gateway.backoffice.store.memory;

import org.jspecify.annotations.NullMarked;
