/** Queries reports from PostgreSQL. It takes filters and returns tables with decimal values. */
@NullMarked
package dev.bourse.reporting.query;

import org.jspecify.annotations.NullMarked;
