/** Compares the throughput of a simulated market in virtual time with the bare core. */
@NullMarked
package dev.bourse.bench.simulate;

import org.jspecify.annotations.NullMarked;
