/** The exchange's feed for the data group. It follows the exchange's outputs, and offers each trade as a tick. */
@NullMarked
package dev.bourse.adapter.data;

import org.jspecify.annotations.NullMarked;
