/**
 * The calls that manage accounts: verification, transfers and risk limits. Requests of customers and operators flow in,
 * and commands for the exchange flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.accounts;

import org.jspecify.annotations.NullMarked;
