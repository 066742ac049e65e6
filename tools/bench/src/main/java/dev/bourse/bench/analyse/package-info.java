/** Measures the analysis of files. Generated trades flow in, and rates and memory flow out as a table. */
@NullMarked
package dev.bourse.bench.analyse;

import org.jspecify.annotations.NullMarked;
