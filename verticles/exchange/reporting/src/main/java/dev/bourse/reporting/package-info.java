/** The reporting group. It stores the exchange's outputs as rows in PostgreSQL and serves reports from them. */
@NullMarked
package dev.bourse.reporting;

import org.jspecify.annotations.NullMarked;
