/**
 * The model of the replica: accounts with balances and open orders, and instruments with prices and turnover. Outputs
 * flow in by number, rows for answers flow out.
 */
@NullMarked
package dev.bourse.reporting.live.replica;

import org.jspecify.annotations.NullMarked;
