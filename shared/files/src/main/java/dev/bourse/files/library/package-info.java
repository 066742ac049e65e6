/** The large libraries behind some formats: whether this installation has them, and how DuckDB is opened. */
@NullMarked
package dev.bourse.files.library;

import org.jspecify.annotations.NullMarked;
