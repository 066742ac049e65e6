package dev.bourse.admin.users;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of one item of a JSON document, which leaves the other items as they are. Items are the members of objects,
 * and the elements of arrays that have unique ids. An element's id is its member {@code id}, or itself if it is a text.
 * Positions would not do, because another client may have moved them.
 *
 * <p>The page applies the same rules in {@code account/changes.ts}. JSON is maps and lists here, which are not changed.
 *
 * @param path names and ids from the document down to the item
 * @param content the new value. For {@link Operation#ORDER}, the ids
 */
record PreferenceChange(
        Operation operation, List<String> path, @Nullable Object content) {
    enum Operation {
        /** Adds an item. If it exists, the items of the content are merged into it. */
        ADD,
        /** Replaces an item if it exists, so that a late change does not bring back what was removed. */
        REPLACE,
        REMOVE,
        /** Sorts the named elements of an array. The others keep their places. */
        ORDER
    }

    PreferenceChange {
        assert !path.isEmpty() : "the document is no item";
    }

    /** The changed document. It is the same if the path leads through an item that does not exist. */
    @Nullable
    Object applyTo(@Nullable Object document) {
        return applyTo(document, 0);
    }

    private @Nullable Object applyTo(@Nullable Object parent, int depth) {
        Map<String, @Nullable Object> items = itemsOf(parent).orElse(null);
        String key = path.get(depth);
        boolean isLast = depth == path.size() - 1;
        if (items == null || !(items.containsKey(key) || (isLast && operation == Operation.ADD))) {
            return parent;
        }
        Object item = items.get(key);
        if (isLast) {
            switch (operation) {
                case ADD -> items.put(key, union(item, content));
                case REPLACE -> items.put(key, content);
                case REMOVE -> items.remove(key);
                case ORDER -> items.put(key, ordered(item));
            }
        } else {
            items.put(key, applyTo(item, depth + 1));
        }
        return like(parent, items);
    }

    private static @Nullable Object union(@Nullable Object present, @Nullable Object added) {
        Map<String, @Nullable Object> items = itemsOf(present).orElse(null);
        Map<String, @Nullable Object> more = itemsOf(added).orElse(null);
        if (items == null || more == null || (present instanceof List) != (added instanceof List)) {
            return added;
        }
        more.forEach((key, item) -> items.put(key, union(items.get(key), item)));
        return like(present, items);
    }

    private @Nullable Object ordered(@Nullable Object array) {
        Map<String, @Nullable Object> items = itemsOf(array).orElse(null);
        Map<String, @Nullable Object> named = itemsOf(content).orElse(null);
        if (items == null || named == null || !(array instanceof List)) {
            return array;
        }
        Iterator<String> next =
                named.keySet().stream().filter(items::containsKey).iterator();
        List<@Nullable Object> sorted = new ArrayList<>();
        items.forEach((id, item) -> sorted.add(named.containsKey(id) ? items.get(next.next()) : item));
        return sorted;
    }

    /** A copy of the items by name or id. Empty for a value that can only be replaced as a whole. */
    private static Optional<Map<String, @Nullable Object>> itemsOf(@Nullable Object value) {
        Map<String, @Nullable Object> items = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> object) {
            object.forEach((name, item) -> items.put(String.valueOf(name), item));
            return Optional.of(items);
        }
        if (!(value instanceof List<?> array)) {
            return Optional.empty();
        }
        for (Object item : array) {
            Object id = item instanceof Map<?, ?> object ? object.get("id") : item;
            if (!(id instanceof String text) || items.put(text, item) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(items);
    }

    private static Object like(@Nullable Object container, Map<String, @Nullable Object> items) {
        return container instanceof List ? new ArrayList<@Nullable Object>(items.values()) : items;
    }
}
