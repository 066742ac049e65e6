/**
 * The core's bottom layer, which tracks the current command's number, timestamp and IDs, and the active rules version.
 * It numbers and emits every output.
 */
@NullMarked
package dev.bourse.exchange.core.sequence;

import org.jspecify.annotations.NullMarked;
