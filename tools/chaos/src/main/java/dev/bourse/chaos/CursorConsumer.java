package dev.bourse.chaos;

import dev.bourse.chaos.HttpProbe.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Follows the signals over REST by cursor, and starts over if the cursor expires. One thread polls. */
final class CursorConsumer {
    private final Function<String, Response> rest;
    private final List<JsonObject> signals = new CopyOnWriteArrayList<>();
    private final Set<String> redeliverable = new HashSet<>();
    private String cursor = "oldest";
    private volatile OptionalInt expiredAfter = OptionalInt.empty();

    CursorConsumer(Function<String, Response> rest) {
        this.rest = rest;
    }

    /** Reads all pages that are available. */
    void poll() {
        JsonObject page;
        do {
            Response response = rest.apply("/signals?limit=1000&after=" + cursor);
            if (response.status() == 410 && response.body().contains("no-longer-kept")) {
                expiredAfter = OptionalInt.of(expiredAfter.orElse(signals.size()));
                signals.forEach(signal -> redeliverable.add(signal.getString("id")));
                cursor = "oldest";
            }
            page = response.json();
            cursor = page.getString("cursor", cursor);
            signals.addAll(page.getJsonArray("signals", JsonArray.of()).stream()
                    .map(JsonObject.class::cast)
                    .filter(signal -> !redeliverable.remove(signal.getString("id")))
                    .toList());
        } while (page.containsKey("next"));
    }

    /** The signals in order of arrival. Duplicates are dropped only if starting over has caused them. */
    List<JsonObject> signals() {
        return List.copyOf(signals);
    }

    /** The number of signals that had arrived when the cursor first expired. */
    OptionalInt expiredAfter() {
        return expiredAfter;
    }
}
