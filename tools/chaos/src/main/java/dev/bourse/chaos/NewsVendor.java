package dev.bourse.chaos;

import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends news to the web processes in turn, on a thread of its own. Each item is sent until it was accepted twice. */
final class NewsVendor implements AutoCloseable {
    /** All items fit into one answer. */
    private static final int MAX_ITEMS = 1_000;

    private static final long SHORTEST_PAUSE_MILLIS = 100;

    private final String token = UUID.randomUUID().toString();
    private final long startMicros = Clock.SYSTEM.millis() * 1_000;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger acceptances = new AtomicInteger();
    private int attempts;

    /** The command-line argument that makes a web process accept this vendor's token. */
    String setting() {
        return "--news.tokens=chaos=" + token;
    }

    /** Spreads the items over a number of seconds. */
    void start(Supplier<List<String>> pages, int seconds) {
        long pause = Math.max(SHORTEST_PAUSE_MILLIS, seconds * 1_000L / MAX_ITEMS);
        thread.scheduleWithFixedDelay(() -> send(pages.get()), 0, pause, TimeUnit.MILLISECONDS);
    }

    /** Number of items that were accepted. */
    int accepted() {
        return (acceptances.get() + 1) / 2;
    }

    /** A sentence for each web process that does not list each accepted item once. Call after {@link #close}. */
    List<String> faults(List<String> pages) {
        List<Integer> expected = IntStream.range(0, accepted()).boxed().toList().reversed();
        if (expected.isEmpty()) {
            return List.of("news: no item was accepted");
        }
        return pages.stream()
                .flatMap(page -> Stream.of(listed(page))
                        .filter(ids -> !ids.equals(expected))
                        .map(ids ->
                                "news: " + page + " lists " + ids.size() + " items, " + accepted() + " were accepted"))
                .toList();
    }

    @Override
    public void close() {
        thread.close();
    }

    private void send(List<String> pages) {
        int number = acceptances.get() / 2;
        JsonObject item = new JsonObject()
                .put("id", String.valueOf(number))
                .put("time", startMicros + number)
                .put("symbols", JsonArray.of("NEWS"))
                .put("headline", "Item " + number);
        if (number < MAX_ITEMS
                && !pages.isEmpty()
                && HttpProbe.post(pages.get(attempts++ % pages.size()) + "/v1/analysis/news", token, item.encode())) {
            acceptances.incrementAndGet();
        }
    }

    /** Leaves out the last item if it got no answer, since it may be stored or not. */
    private List<Integer> listed(String page) {
        return HttpProbe.get(page + "/v1/analysis/news?symbol=NEWS&limit=" + MAX_ITEMS + "&endTime="
                        + (startMicros + accepted()))
                .stream()
                .flatMap(answer -> new JsonObject(answer).getJsonArray("items").stream())
                .map(item -> Integer.valueOf(((JsonObject) item).getString("id")))
                .toList();
    }
}
