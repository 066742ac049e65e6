/**
 * Flow control, in plain Java. A stream of batches stays complete and ordered, because the sender has a bounded window
 * of unacknowledged batches and the receiver checks epoch and sequence. Rates are limited by a token bucket, whether
 * they are those of clients, of our own requests or of log lines.
 */
@NullMarked
package dev.bourse.platform.flow;

import org.jspecify.annotations.NullMarked;
