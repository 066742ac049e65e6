package dev.bourse.platform.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/** Writes the pages of lists. A client sends the {@code next} of a page as {@code after} to get the following one. */
public final class Pages {
    private Pages() {}

    /**
     * A page of a list whose entries have no growing number. Its {@code next} is therefore a position.
     *
     * @param name the field that has the entries
     * @param total the size of the whole list
     * @param after the number of entries before the page
     * @param entry the document at a position, from 0
     */
    public static JsonObject byPosition(String name, int total, long after, long limit, IntFunction<JsonObject> entry) {
        long end = Math.min(total, after + limit);
        JsonArray entries = new JsonArray();
        LongStream.range(after, end).forEach(position -> entries.add(entry.apply((int) position)));
        JsonObject page = new JsonObject().put("total", total).put(name, entries);
        return end < total ? page.put("next", String.valueOf(end)) : page;
    }

    /**
     * Adds {@code next} to a page that is full. The following page can be empty.
     *
     * @param name the field that has the entries
     * @param key the field of an entry by which the list is sorted
     */
    public static JsonObject byKey(JsonObject page, String name, String key, long limit) {
        JsonArray entries = page.getJsonArray(name);
        return entries.size() < limit
                ? page
                : page.put(
                        "next",
                        entries.getJsonObject(entries.size() - 1).getValue(key).toString());
    }
}
