/** Parses universe files into instrument definitions. Every rejected line is counted and reported. */
@NullMarked
package dev.bourse.data.universe;

import org.jspecify.annotations.NullMarked;
