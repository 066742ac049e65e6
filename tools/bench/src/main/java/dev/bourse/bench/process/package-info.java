/** Starts additional JVMs that exit when the benchmark does. */
@NullMarked
package dev.bourse.bench.process;

import org.jspecify.annotations.NullMarked;
