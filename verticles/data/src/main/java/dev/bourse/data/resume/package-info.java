/**
 * Resumes a partition after a failover. The owner writes its feed positions and sequence numbers to the log, and the
 * next owner recovers them from there. This package also controls how an owner appends and publishes batches.
 */
@NullMarked
package dev.bourse.data.resume;

import org.jspecify.annotations.NullMarked;
