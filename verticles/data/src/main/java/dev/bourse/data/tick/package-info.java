/** The forms in which a feed holds ticks until they are batched: one record of a live feed, or a block of a file. */
@NullMarked
package dev.bourse.data.tick;

import org.jspecify.annotations.NullMarked;
