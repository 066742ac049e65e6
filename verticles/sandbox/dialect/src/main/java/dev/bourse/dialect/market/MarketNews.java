package dev.bourse.dialect.market;

import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The newest news of a market: those of its vendors, or the headlines of a sandbox. Thread-safe. */
public final class MarketNews {
    /** More than the vendors of a real market keep by default, and a bound for a sandbox that runs for long. */
    private static final int MAX_STORIES = 20_000;

    private final Map<Long, Story> byId = new HashMap<>();
    private final NavigableSet<Story> byTime =
            new TreeSet<>(Comparator.comparingLong(Story::time).thenComparingLong(Story::id));
    private final List<Consumer<Story>> listeners = new CopyOnWriteArrayList<>();

    /**
     * A piece of news. Its summary and its address are empty if it has none.
     *
     * @param id the same on all gateways, and small enough for JavaScript
     * @param time microseconds since 1970
     */
    public record Story(
            long id, long time, String source, List<String> symbols, String headline, String summary, String url) {}

    /** Adds a story whose id is new. */
    public synchronized void add(Story story) {
        if (byId.putIfAbsent(story.id(), story) == null) {
            byTime.add(story);
            if (byTime.size() > MAX_STORIES) {
                byId.remove(byTime.removeFirst().id());
            }
            listeners.forEach(listener -> listener.accept(story));
        }
    }

    /** Follows the news of a cluster, which are documents of the REST API. A removed one has no text. */
    public synchronized void changed(String key, @Nullable String text) {
        long id = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits()
                & ((1L << 53) - 1);
        if (text == null) {
            Optional.ofNullable(byId.remove(id)).ifPresent(byTime::remove);
            return;
        }
        JsonObject item = new JsonObject(text);
        add(new Story(
                id,
                item.getLong("time"),
                item.getString("vendor"),
                item.getJsonArray("symbols").stream().map(String::valueOf).toList(),
                item.getString("headline"),
                Objects.toString(item.getString("summary"), ""),
                Objects.toString(item.getString("url"), "")));
    }

    /** All stories, oldest first. */
    public synchronized List<Story> stories() {
        return List.copyOf(byTime);
    }

    /** Passes each further story to a listener, on the thread that adds it. */
    public void onStory(Consumer<Story> listener) {
        listeners.add(listener);
    }
}
