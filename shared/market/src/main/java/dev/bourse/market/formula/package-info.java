/**
 * The formula syntax shared by derived topics and scans. A parser subclass turns a string into its own representation,
 * or reports an error with its position.
 */
@NullMarked
package dev.bourse.market.formula;

import org.jspecify.annotations.NullMarked;
