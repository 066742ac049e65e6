/**
 * In-memory stores for a market that does not outlive its process. They behave like the database stores, and can be
 * copied so that a sandbox can return to an earlier state.
 */
@NullMarked
package dev.bourse.gateway.backoffice.store.memory;

import org.jspecify.annotations.NullMarked;
