/**
 * Rules for a complete and ordered stream of batches, in plain Java. The sender has a bounded window of unacknowledged
 * batches. The receiver checks epoch and sequence.
 */
@NullMarked
package dev.bourse.platform.flow;

import org.jspecify.annotations.NullMarked;
