/**
 * Detects the column roles, timestamp format and number format of venue and vendor files. A
 * {@link dev.bourse.files.layout.Survey} examines the rows and creates a reader, which converts each row to ticks or
 * reports why it was rejected.
 */
@NullMarked
package dev.bourse.files.layout;

import org.jspecify.annotations.NullMarked;
