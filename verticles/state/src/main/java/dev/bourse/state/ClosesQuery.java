package dev.bourse.state;

import dev.bourse.platform.bus.Observers;
import dev.bourse.state.derived.Close;
import dev.bourse.state.derived.ClosingPrices;
import dev.bourse.state.partition.StatePartition;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The client and the server side of the query {@code closes}, see {@code docs/reference/protocol/batches.md}. */
final class ClosesQuery {
    private ClosesQuery() {}

    /** Answers with the next closes of a partition, if its watermark has reached the requested end. */
    static void answer(Message<JsonObject> query, StatePartition partition, long watermark) {
        if (watermark < query.body().getLong("end")) {
            query.fail(Observers.NOT_READY, "the interval has not ended in partition " + partition.partition());
            return;
        }
        ClosingPrices.Page page = partition.closes().after(query.body().getLong("used"), watermark);
        JsonArray rows = new JsonArray();
        for (Close close : page.closes()) {
            rows.add(JsonArray.of(close.symbol(), close.end(), close.last(), close.base(), close.decimals()));
        }
        query.reply(JsonObject.of("since", page.since(), "until", page.until(), "closes", rows));
    }

    static ClosingPrices.Page page(JsonObject answer) {
        List<Close> closes = answer.getJsonArray("closes").stream()
                .map(JsonArray.class::cast)
                .map(row ->
                        new Close(row.getString(0), row.getLong(1), row.getLong(2), row.getLong(3), row.getInteger(4)))
                .toList();
        return new ClosingPrices.Page(answer.getLong("since"), answer.getLong("until"), closes);
    }
}
