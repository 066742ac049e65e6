/** Starts further JVMs for a benchmark. They end with the benchmark. */
@NullMarked
package dev.bourse.bench.process;

import org.jspecify.annotations.NullMarked;
