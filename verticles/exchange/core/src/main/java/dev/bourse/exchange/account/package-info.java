/**
 * Stores accounts, their verification status and their balances, and calculates values and fees. It applies account and
 * balance changes or returns a reject reason. The data lives in flat tables owned by the core's thread.
 */
@NullMarked
package dev.bourse.exchange.account;

import org.jspecify.annotations.NullMarked;
