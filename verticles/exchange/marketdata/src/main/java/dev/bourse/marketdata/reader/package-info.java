/**
 * The thread that maintains the market model. It applies the exchange's outputs, and produces snapshots, query results
 * and multicast events.
 */
@NullMarked
package dev.bourse.marketdata.reader;

import org.jspecify.annotations.NullMarked;
