package dev.bourse.classification;

import dev.bourse.market.message.Signal;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * A query for the newest signals of a partition.
 *
 * @param limit most signals to return, 1 to {@link #MAX_LIMIT}
 * @param instrument id of the instrument, null for all
 * @param engine id of the engine, null for all
 * @param from earlier signals are left out, in milliseconds since 1970
 * @param neutral whether neutral signals are wanted too
 */
record RecentQuery(
        int limit, @Nullable Integer instrument, @Nullable String engine, long from, boolean neutral) {
    static final int MAX_LIMIT = 10_000;
    private static final int DEFAULT_LIMIT = 100;

    /**
     * Reads a query from the event bus.
     *
     * @throws IllegalArgumentException with the field, its value and what is allowed
     */
    static RecentQuery of(JsonObject query) {
        if (!"recent".equals(query.getValue("op"))) {
            throw rejection(query, "op", "recent, explain or engines");
        }
        Object limit = query.getValue("limit", DEFAULT_LIMIT);
        if (!(limit instanceof Integer number) || number < 1 || number > MAX_LIMIT) {
            throw rejection(query, "limit", "1 to " + MAX_LIMIT);
        }
        Object instrument = query.getValue("instrument");
        if (instrument != null && !(instrument instanceof Integer id && id >= 0)) {
            throw rejection(query, "instrument", "an instrument ID (a non-negative integer)");
        }
        Object engine = query.getValue("engine");
        if (engine != null && !(engine instanceof String)) {
            throw rejection(query, "engine", "an engine ID (a string)");
        }
        if (!(query.getValue("from", 0) instanceof Number from)) {
            throw rejection(query, "from", "milliseconds since 1970");
        }
        return new RecentQuery(
                number,
                (Integer) instrument,
                (String) engine,
                from.longValue(),
                !Boolean.FALSE.equals(query.getValue("neutral")));
    }

    boolean matches(Signal signal) {
        return (instrument == null || signal.instrument() == instrument)
                && signal.cause().time() >= from
                && (neutral || !signal.neutral())
                && (engine == null || signal.source().engine().equals(engine));
    }

    private static IllegalArgumentException rejection(JsonObject query, String field, String allowed) {
        return new IllegalArgumentException(field + " must be " + allowed + ", but is '" + query.getValue(field) + "'");
    }
}
