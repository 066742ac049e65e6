/** Entry point of the benchmarks. It takes the name of a benchmark and its arguments, and prints the measurements. */
@NullMarked
package dev.bourse.bench;

import org.jspecify.annotations.NullMarked;
