package dev.bourse.files.layout;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Finds the rows in a value of JSON: objects or arrays, also inside the envelope of an API, under their symbol or their
 * time, or stored by columns as pandas does. A value consists of maps, lists and texts.
 */
public final class JsonTables {
    private static final String SYMBOL = "symbol";
    private static final String INDEX = "index";
    private static final Set<String> SYMBOL_FIELDS = Set.of(SYMBOL, "ticker", "instrument", "product_id", "2. Symbol");
    private static final Pattern ENVELOPE =
            Pattern.compile("data|results?|trades|quotes|bars|candles|ticks|list|events|values|params|Time Series.*");
    private static final Pattern SYMBOL_KEY = Pattern.compile("[A-Z\\d][-A-Z\\d./:_]*");

    private final BiConsumer<List<String>, String> rows;

    /** @param rows receives the names and the joined cells of each {@link Row} */
    public JsonTables(BiConsumer<List<String>, String> rows) {
        this.rows = rows;
    }

    /** @param outer fields of the surrounding values, which all rows get */
    public void find(Object value, Map<String, String> outer) {
        switch (value) {
            case Map<?, ?> object -> inObject(object, outer);
            case List<?> list when isFlat(list) -> row(zip(Row.numbered(list.size()), list), outer);
            case List<?> list -> list.forEach(element -> find(element, outer));
            default -> row(Map.of("value", value), outer);
        }
    }

    private void inObject(Map<?, ?> object, Map<String, String> outer) {
        if (isFlat(object.values())) {
            row(object, outer);
            return;
        }
        Map<String, String> inner = withSymbol(object, outer);
        if (object.get("columns") instanceof List<?> names && object.get("data") instanceof List<?> data) {
            for (int index = 0; index < data.size(); index++) {
                row(
                        zip(names, data.get(index) instanceof List<?> cells ? cells : List.of()),
                        object.get(INDEX) instanceof List<?> keys && index < keys.size()
                                ? with(inner, INDEX, keys.get(index))
                                : inner);
            }
        } else if (!inEnvelope(object, inner) && !byColumns(object, inner)) {
            row(object, outer);
        }
    }

    private boolean inEnvelope(Map<?, ?> object, Map<String, String> inner) {
        boolean found = false;
        for (Map.Entry<?, ?> field : object.entrySet()) {
            String name = field.getKey().toString();
            Object value = field.getValue();
            boolean table = value instanceof List<?> list && !isFlat(list);
            if (ENVELOPE.matcher(name).matches() && (table || (value instanceof Map<?, ?> map && !isColumn(map)))) {
                find(value, inner);
            } else if (table && SYMBOL_KEY.matcher(name).matches()) {
                find(value, with(inner, SYMBOL, name));
            } else if (value instanceof Map<?, ?> fields && isIndex(name)) {
                row(fields, with(inner, INDEX, name));
            } else {
                continue;
            }
            found = true;
        }
        return found;
    }

    private boolean byColumns(Map<?, ?> object, Map<String, String> inner) {
        Map<Object, Map<?, ?>> columns = new LinkedHashMap<>();
        object.forEach((name, value) -> {
            if (value instanceof Map<?, ?> cells && isColumn(cells)) {
                columns.put(name, cells);
            } else if (value instanceof List<?> cells && isFlat(cells)) {
                columns.put(name, zip(Row.numbered(cells.size()), cells));
            }
        });
        if (2 * columns.size() <= object.size()) {
            return false;
        }
        columns.values().stream()
                .flatMap(cells -> cells.keySet().stream())
                .distinct()
                .forEach(index -> {
                    Map<Object, Object> fields = new LinkedHashMap<>();
                    columns.forEach((name, cells) -> fields.put(name, Objects.toString(cells.get(index), "")));
                    row(fields, with(inner, INDEX, index));
                });
        return true;
    }

    private void row(Map<?, ?> fields, Map<String, String> outer) {
        Map<String, String> cells = new LinkedHashMap<>();
        flatten("", fields, cells);
        outer.forEach(cells::putIfAbsent);
        rows.accept(List.copyOf(cells.keySet()), String.join(String.valueOf(Row.SEPARATOR), cells.values()));
    }

    private static void flatten(String prefix, Map<?, ?> fields, Map<String, String> cells) {
        fields.forEach((key, value) -> {
            String name = prefix.isEmpty() ? key.toString() : prefix + key;
            switch (value) {
                case Map<?, ?> nested -> flatten(name + ".", nested, cells);
                case List<?> list -> cells.put(name, isFlat(list) ? list.toString() : "");
                default -> cells.put(name, value.toString());
            }
        });
    }

    /** The symbol can be a field of the envelope, or of its metadata. */
    private static Map<String, String> withSymbol(Map<?, ?> object, Map<String, String> outer) {
        for (Map.Entry<?, ?> field : object.entrySet()) {
            String name = field.getKey().toString();
            if (SYMBOL_FIELDS.contains(name) && field.getValue() instanceof String symbol) {
                return with(outer, SYMBOL, symbol);
            }
            if (field.getValue() instanceof Map<?, ?> meta && name.regionMatches(true, 0, "meta", 0, 4)) {
                return withSymbol(meta, outer);
            }
        }
        return outer;
    }

    private static Map<String, String> with(Map<String, String> fields, String name, Object value) {
        Map<String, String> more = new LinkedHashMap<>(fields);
        more.put(name, value.toString());
        return more;
    }

    private static Map<?, ?> zip(List<?> names, List<?> values) {
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (int index = 0; index < Math.min(names.size(), values.size()); index++) {
            fields.put(names.get(index), values.get(index));
        }
        return fields;
    }

    private static boolean isColumn(Map<?, ?> cells) {
        return isFlat(cells.values()) && cells.keySet().stream().allMatch(key -> isIndex(key.toString()));
    }

    private static boolean isIndex(String key) {
        return !key.isEmpty() && Character.isDigit(key.charAt(0));
    }

    private static boolean isFlat(Collection<?> values) {
        return !values.isEmpty() && values.stream().allMatch(String.class::isInstance);
    }
}
