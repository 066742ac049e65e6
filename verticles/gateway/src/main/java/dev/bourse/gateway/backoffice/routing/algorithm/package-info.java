/**
 * Parent orders, and the algorithms that split them into slices. The time, the market's volume, changes and results
 * flow in, the quantity to place now flows out. Times are microseconds.
 */
@NullMarked
package dev.bourse.gateway.backoffice.routing.algorithm;

import org.jspecify.annotations.NullMarked;
