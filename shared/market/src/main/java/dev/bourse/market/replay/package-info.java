/**
 * A format-independent model of a recorded market. File readers produce it, and the simulator replays it into the order
 * book.
 */
@NullMarked
package dev.bourse.market.replay;

import org.jspecify.annotations.NullMarked;
