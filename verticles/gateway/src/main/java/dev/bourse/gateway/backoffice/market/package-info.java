/**
 * The calls that manage the market: instruments, their rules and phases, and the calendar. Requests of operators flow
 * in, and commands for the exchange flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.market;

import org.jspecify.annotations.NullMarked;
