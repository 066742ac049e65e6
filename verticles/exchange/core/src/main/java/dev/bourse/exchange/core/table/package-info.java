/**
 * The tables of the core: instruments, markets, open orders, exits, transfers, and the ids that clients chose. The
 * layers above read and change them. A table keeps its own records consistent, but writes no output and calls no book.
 */
@NullMarked
package dev.bourse.exchange.core.table;

import org.jspecify.annotations.NullMarked;
