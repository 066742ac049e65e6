/** Encodes the core's commands as SBE and formats SBE messages as text, using the generated codecs. */
@NullMarked
package dev.bourse.exchange.message;

import org.jspecify.annotations.NullMarked;
