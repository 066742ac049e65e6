/**
 * An in-memory account replica, built from the exchange's outputs, that serves live rankings without loading the
 * exchange or needing a database. It keeps only each account's total holdings and open buys. Reusing the gateway's
 * model would force every reporting process to hold reservations, tax lots and order history too.
 */
@NullMarked
package dev.bourse.reporting.live;

import org.jspecify.annotations.NullMarked;
