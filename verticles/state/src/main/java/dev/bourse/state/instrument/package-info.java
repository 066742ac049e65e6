/**
 * Maintains one instrument's state in event time: recent ticks, averages, session values, bars and lookbacks. It
 * consumes ticks and produces state records.
 */
@NullMarked
package dev.bourse.state.instrument;

import org.jspecify.annotations.NullMarked;
