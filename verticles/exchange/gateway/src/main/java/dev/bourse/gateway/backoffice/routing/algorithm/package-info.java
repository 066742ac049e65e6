/**
 * Parent orders and the execution algorithms that slice them. An algorithm uses the time, market volume, amendments and
 * earlier results to decide how much to place next. Times are in microseconds.
 */
@NullMarked
package dev.bourse.gateway.backoffice.routing.algorithm;

import org.jspecify.annotations.NullMarked;
