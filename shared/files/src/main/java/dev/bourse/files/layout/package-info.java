/**
 * Understands the tables of venues and vendors: the meaning of their columns, and how times and numbers are written.
 * Rows of text flow into a {@link dev.bourse.files.layout.Survey}, and then into the reader that it creates. Ticks flow
 * out, or the reason why a row has none.
 */
@NullMarked
package dev.bourse.files.layout;

import org.jspecify.annotations.NullMarked;
