/** Runs all verticle groups in one process, configured from a single set of settings. */
@NullMarked
package dev.bourse.standalone;

import org.jspecify.annotations.NullMarked;
