/**
 * The text of FIX messages. Bytes of a socket flow in and become messages. Fields flow in and become the text to send.
 */
@NullMarked
package dev.bourse.fix.message;

import org.jspecify.annotations.NullMarked;
