/**
 * Benchmarks a signal pipeline with one process per verticle group: fan-out to browsers, and hot-swapping a large
 * engine.
 */
@NullMarked
package dev.bourse.bench.cluster;

import org.jspecify.annotations.NullMarked;
