/**
 * Implements the {@code port} interfaces by connecting to the sequencer. It sends commands, and receives their
 * committed responses and the exchange's numbered outputs.
 */
@NullMarked
package dev.bourse.gateway.link;

import org.jspecify.annotations.NullMarked;
