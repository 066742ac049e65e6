/**
 * Reads market data files, directories and archives into a {@link dev.bourse.files.Recording}. The recording yields
 * ticks in chronological order and reports every dropped row.
 */
@NullMarked
package dev.bourse.files;

import org.jspecify.annotations.NullMarked;
