/** Value types for bars and bar sizes. The state group computes bars for queries, output files and the web UI. */
@NullMarked
package dev.bourse.market.bar;

import org.jspecify.annotations.NullMarked;
