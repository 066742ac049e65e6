package dev.bourse.web.market;

import java.util.Locale;

/**
 * The selection and the order of rows. Clients with equal queries share the result.
 *
 * @param search part of the symbol in upper case, empty for all rows
 * @param currency the currency of the rows, empty for all
 * @param sort sort criterion
 * @param descending largest first. Rows without a tick are always last
 */
public record RowQuery(String search, String currency, Sort sort, boolean descending) {
    /** Maximum length of a search. */
    public static final int MAX_SEARCH = 32;

    /** @throws IllegalArgumentException with the field, its value and the allowed values */
    public RowQuery {
        if (search.length() > MAX_SEARCH) {
            throw new IllegalArgumentException("search must have at most " + MAX_SEARCH + " characters, but is '"
                    + search.substring(0, MAX_SEARCH) + "...'");
        }
        search = search.toUpperCase(Locale.ROOT);
    }

    /** A query for all currencies. */
    public RowQuery(String search, Sort sort, boolean descending) {
        this(search, "", sort, descending);
    }
}
