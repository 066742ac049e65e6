/**
 * Checks each store's identity and progress against the exchange. On a mismatch, it either fails startup or has the
 * store adopt the restored exchange.
 */
@NullMarked
package dev.bourse.gateway.restore;

import org.jspecify.annotations.NullMarked;
