/**
 * Flow control in plain Java. The sender keeps a bounded window of unacknowledged batches and the receiver checks
 * epochs and sequence numbers, so a stream stays complete and ordered. A token bucket rate-limits clients, outgoing
 * requests and log lines.
 */
@NullMarked
package dev.bourse.platform.flow;

import org.jspecify.annotations.NullMarked;
