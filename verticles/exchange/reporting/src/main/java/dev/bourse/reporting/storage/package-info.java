/**
 * Writes report rows to PostgreSQL. Each batch is committed in one transaction together with the position of its last
 * output.
 */
@NullMarked
package dev.bourse.reporting.storage;

import org.jspecify.annotations.NullMarked;
