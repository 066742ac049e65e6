/**
 * A recorded market, whatever the format of its files was. The group {@code data} makes one of files, and the simulator
 * plays it into the order book.
 */
@NullMarked
package dev.bourse.market.replay;

import org.jspecify.annotations.NullMarked;
