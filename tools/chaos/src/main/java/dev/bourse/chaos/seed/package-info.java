/**
 * The simulation kernel, which models processes, time, the network and disks in one thread. A seed determines every
 * delay and fault. A run produces a digest or reports the first invariant violation.
 */
@NullMarked
package dev.bourse.chaos.seed;

import org.jspecify.annotations.NullMarked;
