/**
 * Supplies order entry with the state of its members. Binary and FIX sessions take leases on their members, whose state
 * then comes from the query model in this process or another one. After that, the sessions depend only on the outputs
 * of the exchange.
 */
@NullMarked
package dev.bourse.gateway.entry;

import org.jspecify.annotations.NullMarked;
