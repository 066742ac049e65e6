/**
 * Reads recorded files of any format into a {@link dev.bourse.files.Recording}. Files, folders and archives flow in.
 * Ticks flow out in the order of their time, and each row that is dropped is reported.
 */
@NullMarked
package dev.bourse.files;

import org.jspecify.annotations.NullMarked;
