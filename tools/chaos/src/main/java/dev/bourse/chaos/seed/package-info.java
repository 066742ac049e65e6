/**
 * The kernel of the simulator: processes, time, a network and disks in one thread. A seed flows in and decides every
 * delay and fault. The digest of the run flows out, or the first broken invariant.
 */
@NullMarked
package dev.bourse.chaos.seed;

import org.jspecify.annotations.NullMarked;
