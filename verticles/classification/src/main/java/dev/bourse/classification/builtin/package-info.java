/** The built-in engines: range, crossover and reversion. Each is configured by a text payload. */
@NullMarked
package dev.bourse.classification.builtin;

import org.jspecify.annotations.NullMarked;
