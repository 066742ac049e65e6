/**
 * Connects routing and algorithms to the API, the database and the venues. Calls and books flow in, child orders and
 * records of decisions flow out. Everything runs on the gateway's context.
 */
@NullMarked
package dev.bourse.gateway.backoffice.routing;

import org.jspecify.annotations.NullMarked;
