package dev.bourse.platform.http;

import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Writes the pages of lists. A client sends the {@code next} of a page as {@code after} to get the following one. */
public final class Pages {
    private Pages() {}

    /** The requested page size, which is 100 by default. */
    public static int limit(Parameters parameters) {
        return parameters.limit().intOr(100);
    }

    /**
     * A page of a list whose entries have no growing number. Its {@code next} is therefore a position.
     *
     * @param name the field that has the entries
     * @param total the size of the whole list
     * @param after the number of entries before the page
     * @param entry the document at a position, from 0
     */
    public static JsonObject byPosition(
            String name, int total, long after, long limit, IntFunction<ApiDocument> entry) {
        long end = Math.min(total, after + limit);
        JsonArray entries = new JsonArray();
        LongStream.range(after, end)
                .forEach(position -> entries.add(entry.apply((int) position).json()));
        JsonObject page = new JsonObject().put("total", total).put(name, entries);
        return end < total ? page.put("next", String.valueOf(end)) : page;
    }

    /**
     * The {@code next} of a page, or null unless the page is full. The following page can be empty.
     *
     * @param key the field of an entry by which the list is sorted
     */
    public static <T> @Nullable String next(List<T> entries, long limit, Function<T, ?> key) {
        return entries.size() < limit ? null : String.valueOf(key.apply(entries.getLast()));
    }
}
