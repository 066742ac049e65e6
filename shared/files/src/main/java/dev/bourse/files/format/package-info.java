/**
 * Tick parsers. Each takes the bytes of a line or message, emits its ticks and reports whether the record was valid.
 * The parsers use no files, clocks or threads.
 */
@NullMarked
package dev.bourse.files.format;

import org.jspecify.annotations.NullMarked;
