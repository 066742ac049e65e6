package dev.bourse.web.bridge;

import dev.bourse.shared.bar.BarSize;
import dev.bourse.shared.indicator.Indicator;
import dev.bourse.web.market.RowQuery;
import dev.bourse.web.market.Sort;
import dev.bourse.web.view.PageView;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests of {@code docs/protocol/browser.md}. An invalid request causes an {@link IllegalArgumentException}
 * with the field, its value and the allowed values.
 */
final class ViewRequest {
    private static final String SORTS =
            Arrays.stream(Sort.values()).map(Sort::word).collect(Collectors.joining(", "));

    private ViewRequest() {}

    static PageView view(JsonObject body) {
        JsonObject rows = object(body, "rows", "rows");
        if (rows == null) {
            throw invalid("rows", null, "an object");
        }
        String sortWord = text(rows, "sort", "rows.sort");
        Sort sort = Sort.of(sortWord).orElseThrow(() -> invalid("rows.sort", sortWord, "one of " + SORTS));
        String search = rows.containsKey("search") ? text(rows, "search", "rows.search") : "";
        RowQuery query = new RowQuery(search, sort, flag(rows, "descending", "rows.descending"));
        return new PageView(
                query,
                Math.toIntExact(number(rows, "offset", "rows.offset", PageView.MAX_OFFSET)),
                Math.toIntExact(number(rows, "limit", "rows.limit", PageView.MAX_ROWS)),
                chart(object(body, "chart", "chart")),
                flag(body, "signals", "signals"));
    }

    static long sequence(JsonObject body) {
        return number(body, "sequence", "sequence", Long.MAX_VALUE);
    }

    private static PageView.@Nullable ChartView chart(@Nullable JsonObject chart) {
        if (chart == null) {
            return null;
        }
        return new PageView.ChartView(
                text(chart, "symbol", "chart.symbol"),
                parse(chart, "period", BarSize::parse),
                chart.containsKey("indicators") ? parse(chart, "indicators", Indicator::parseAll) : List.of());
    }

    private static <T> T parse(JsonObject chart, String name, Function<String, T> parser) {
        String text = text(chart, name, "chart." + name);
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("chart." + name + ": " + invalid.getMessage(), invalid);
        }
    }

    private static @Nullable JsonObject object(JsonObject in, String name, String field) {
        return switch (in.getValue(name)) {
            case null -> null;
            case JsonObject object -> object;
            case Object other -> throw invalid(field, other, "an object");
        };
    }

    private static String text(JsonObject in, String name, String field) {
        if (in.getValue(name) instanceof String text) {
            return text;
        }
        throw invalid(field, in.getValue(name), "a string");
    }

    private static boolean flag(JsonObject in, String name, String field) {
        return switch (in.getValue(name)) {
            case null -> false;
            case Boolean flag -> flag;
            case Object other -> throw invalid(field, other, "true or false");
        };
    }

    private static long number(JsonObject in, String name, String field, long max) {
        Object value = in.getValue(name);
        if ((value instanceof Integer || value instanceof Long) && value instanceof Number number) {
            if (number.longValue() >= 0 && number.longValue() <= max) {
                return number.longValue();
            }
        }
        throw invalid(field, value, "a whole number from 0 to " + max);
    }

    private static IllegalArgumentException invalid(String field, @Nullable Object value, String allowed) {
        String shown = String.valueOf(value);
        String brief = shown.length() <= 40 ? shown : shown.substring(0, 40) + "...";
        return new IllegalArgumentException(field + ": '" + brief + "' is not allowed; allowed is " + allowed);
    }
}
