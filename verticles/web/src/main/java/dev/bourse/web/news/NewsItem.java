package dev.bourse.web.news;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.registry.SharedTexts;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A piece of news about one or more instruments.
 *
 * @param id unique among the items of its vendor
 * @param time of publication, in microseconds since 1970
 * @param simulated whether the item is made up
 */
public record NewsItem(
        String vendor,
        String id,
        long time,
        List<String> symbols,
        String headline,
        Optional<String> summary,
        Optional<String> url,
        boolean simulated) {
    /** The vendor of the simulated market's news. */
    public static final String SIMULATION = "simulation";

    /** Names each symbol once. */
    public NewsItem {
        symbols = symbols.stream().distinct().toList();
    }

    /** Reads the result of {@link #toJson}. */
    public static NewsItem of(JsonObject json) {
        return new NewsItem(
                json.getString("vendor"),
                json.getString("id"),
                json.getLong("time"),
                json.getJsonArray("symbols").stream().map(String.class::cast).toList(),
                json.getString("headline"),
                Optional.ofNullable(json.getString("summary")),
                Optional.ofNullable(json.getString("url")),
                json.getBoolean("simulated", false));
    }

    /** The document of the REST API. */
    public Api.NewsItem toJson() {
        return new Api.NewsItem()
                .vendor(vendor)
                .id(id)
                .time(time)
                .symbols(symbols)
                .headline(headline)
                .summary(summary.orElse(null))
                .url(url.orElse(null))
                .simulated(simulated);
    }

    /** Stores this item unless its vendor has already used the id. Returns the item that is stored under the id. */
    public Future<NewsItem> storeIn(SharedTexts news) {
        return news.putIfAbsent(key(), toJson().json().encode()).map(stored -> of(new JsonObject(stored)));
    }

    /** The key is unambiguous, because a vendor's name cannot contain a comma. */
    String key() {
        return vendor + ',' + id;
    }
}
