/**
 * The cells of CSV files. A text flows in, which a user or a vendor may have chosen. A cell flows out that a
 * spreadsheet shows and does not run.
 */
@NullMarked
package dev.bourse.market.csv;

import org.jspecify.annotations.NullMarked;
