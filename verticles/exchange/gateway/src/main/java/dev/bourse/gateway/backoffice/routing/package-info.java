/**
 * Connects order routing and execution algorithms to the API, the database and the venues. It takes requests and order
 * books, sends child orders, and records its decisions. Everything runs on the gateway's context.
 */
@NullMarked
package dev.bourse.gateway.backoffice.routing;

import org.jspecify.annotations.NullMarked;
