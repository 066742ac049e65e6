/** Encodes and decodes FIX messages. It splits incoming bytes into messages and serializes outgoing fields. */
@NullMarked
package dev.bourse.fix.message;

import org.jspecify.annotations.NullMarked;
