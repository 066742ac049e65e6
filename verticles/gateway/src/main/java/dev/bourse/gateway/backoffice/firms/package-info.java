/**
 * The calls of brokers: firms, their members and allocations. Requests flow in, and commands for the exchange flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.firms;

import org.jspecify.annotations.NullMarked;
