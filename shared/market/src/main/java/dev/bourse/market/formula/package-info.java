/**
 * The syntax of formulas, which derived topics and scans share. A text goes in, and out comes what a subclass of the
 * parser builds from it, or an error with its place.
 */
@NullMarked
package dev.bourse.market.formula;

import org.jspecify.annotations.NullMarked;
