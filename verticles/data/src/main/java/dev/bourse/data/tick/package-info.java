/** Holds ticks until they are batched, either as a single record from a live feed or as a block from a file. */
@NullMarked
package dev.bourse.data.tick;

import org.jspecify.annotations.NullMarked;
