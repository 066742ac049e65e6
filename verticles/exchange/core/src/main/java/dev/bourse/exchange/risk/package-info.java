/**
 * The checks that an order must pass before it reaches the book: its prices in {@code PriceChecks}, its other fields in
 * {@code FieldChecks}, and the limits of accounts and instruments in {@code RiskRules}. An order flows in, and the
 * first reason for a rejection flows out, if there is one. The package counts orders and lots, and never changes a
 * balance.
 */
@NullMarked
package dev.bourse.exchange.risk;

import org.jspecify.annotations.NullMarked;
