/** Checks whether the large optional libraries behind some file formats are installed, and opens DuckDB. */
@NullMarked
package dev.bourse.files.library;

import org.jspecify.annotations.NullMarked;
