/**
 * Parsers for the formats of ticks. The bytes of a line or message come in, and its ticks and a verdict go out. Uses no
 * files, clocks or threads.
 */
@NullMarked
package dev.bourse.files.format;

import org.jspecify.annotations.NullMarked;
