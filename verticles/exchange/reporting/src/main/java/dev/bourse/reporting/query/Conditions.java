package dev.bourse.reporting.query;

import dev.bourse.exchange.account.Accounts;
import io.vertx.sqlclient.Tuple;

/** The conditions of a query and their parameters. Only the filters that are given become conditions. */
final class Conditions {
    private final StringBuilder sql = new StringBuilder();
    private final Tuple values = Tuple.tuple();

    /** Adds a condition, in which {@code ?} stands for each value. */
    Conditions and(String condition, Object... given) {
        sql.append(sql.isEmpty() ? " WHERE " : " AND ");
        int value = 0;
        for (int place = 0; place < condition.length(); place++) {
            char character = condition.charAt(place);
            if (character == '?') {
                values.addValue(given[value++]);
                sql.append('$').append(values.size());
            } else {
                sql.append(character);
            }
        }
        return this;
    }

    /**
     * Restricts rows of a table by account, instrument, time and page. Times are part of the text and not parameters.
     * The server then reads the days in their order and stops after a page. With parameters, it reads and sorts all
     * days.
     */
    static Conditions of(Filter filter, String time, String number) {
        Conditions conditions = new Conditions();
        filter.account().ifPresent(conditions::account);
        filter.instrument().ifPresent(instrument -> conditions.and("instrument = ?", instrument));
        if (filter.start() > 0) {
            conditions.and(time + " >= " + filter.start());
        }
        if (filter.end() < Filter.NO_END) {
            conditions.and(time + " < " + filter.end());
        }
        // The first condition lets the server skip the partitions of later days.
        filter.before()
                .ifPresent(key -> conditions.and(time + " <= " + key.time() + " AND (" + time + ", " + number + ") < ("
                        + key.time() + ", " + key.number() + ")"));
        return conditions;
    }

    /** Restricts rows to an account, or to all accounts of the firm with this number. */
    void account(int number) {
        if (number < Accounts.FIRST_OF_FIRMS) {
            and("account = ?", number);
        } else {
            and("account IN (SELECT f.account FROM reporting.firm_accounts f WHERE " + number
                    + " IN (f.account, f.firm))");
        }
    }

    String sql() {
        return sql.toString();
    }

    Tuple values() {
        return values;
    }
}
