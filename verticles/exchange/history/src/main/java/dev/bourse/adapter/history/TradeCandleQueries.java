package dev.bourse.adapter.history;

import dev.bourse.history.RecentAnswers;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.platform.bus.CandleJson;
import dev.bourse.platform.bus.TradeCandleRequest;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.LongSupplier;

/** Answers market data's requests for old candles on the event bus. Workers run the queries. */
final class TradeCandleQueries {
    private static final int FAILED = 500;

    private final MessageConsumer<JsonObject> consumer;

    /** @param recordedUntil the time in microseconds up to which the history has the exchange's trades */
    TradeCandleQueries(
            Node node,
            HistoryDatabase database,
            QueryLimits limits,
            TradingCalendar calendar,
            LongSupplier recordedUntil) {
        TradeCandles candles = new TradeCandles(database, limits, calendar);
        RecentAnswers<TradeCandleRequest, List<Candle>> answers = new RecentAnswers<>(node.clock(), List::size);
        consumer = node.vertx().eventBus().consumer(TradeCandleRequest.ADDRESS, message -> {
            TradeCandleRequest request = TradeCandleRequest.of(message.body());
            if (request.to() > recordedUntil.getAsLong()) {
                message.fail(FAILED, "trades for that period have not been recorded yet");
                return;
            }
            answers.get(request, () -> node.vertx().executeBlocking(() -> candles.find(request), false))
                    .map(found ->
                            new JsonArray(found.stream().map(CandleJson::encode).toList()))
                    .onComplete(message::reply, failure -> message.fail(FAILED, String.valueOf(failure.getMessage())));
        });
    }

    Future<Void> close() {
        return consumer.unregister();
    }
}
