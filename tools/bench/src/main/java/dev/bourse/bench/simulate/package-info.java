/** The speed of a market in virtual time, beside that of the core alone. */
@NullMarked
package dev.bourse.bench.simulate;

import org.jspecify.annotations.NullMarked;
