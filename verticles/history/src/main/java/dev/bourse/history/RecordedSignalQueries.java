package dev.bourse.history;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.RowWriter;
import dev.bourse.history.record.RecordedSignal;
import dev.bourse.history.table.HistorySql;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.SignalRequest;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers requests for old signals on the event bus. Workers run the queries. */
final class RecordedSignalQueries {
    private static final int FAILED = 500;

    private final Node node;
    private final HistoryDatabase database;
    private final QueryLimits limits;
    private final RecentAnswers<SignalRequest, SignalBatch> answers;
    private final MessageConsumer<JsonObject> consumer;

    RecordedSignalQueries(Node node, HistoryDatabase database, QueryLimits limits) {
        this.node = node;
        this.database = database;
        this.limits = limits;
        this.answers =
                new RecentAnswers<>(node.clock(), batch -> batch.signals().size());
        this.consumer = node.vertx().eventBus().consumer(SignalRequest.ADDRESS, this::answer);
    }

    Future<Void> close() {
        return consumer.unregister();
    }

    private void answer(Message<JsonObject> message) {
        SignalRequest request = SignalRequest.of(message.body());
        answers.get(request, () -> node.vertx().executeBlocking(() -> signals(request), false))
                .onComplete(message::reply, failure -> message.fail(FAILED, String.valueOf(failure.getMessage())));
    }

    private static String condition(Signal.Cause tick) {
        return " AND sequence = " + tick.sequence() + " AND time = epoch_ms(" + tick.time() + ")";
    }

    static String sql(SignalRequest request) {
        return "SELECT epoch_ms(time), symbol, sequence, engine, version, class, strength, inputs FROM signals"
                + " WHERE true"
                + request.symbol()
                        .map(symbol -> " AND symbol = " + HistorySql.quoted(symbol))
                        .orElse("")
                + request.engine()
                        .map(engine -> " AND engine = " + HistorySql.quoted(engine))
                        .orElse("")
                + request.cause().map(RecordedSignalQueries::condition).orElse("")
                + (request.neutral() ? "" : " AND NOT " + RecordedSignal.isNeutral())
                + " ORDER BY time DESC, sequence DESC LIMIT " + request.limit();
    }

    private SignalBatch signals(SignalRequest request) throws IOException {
        Universe universe = node.instruments().universe();
        List<Signal> found = new ArrayList<>();
        database.query(sql(request), limits, new RowWriter() {
            @Override
            public void columns(List<String> names) {}

            @Override
            public void row(List<@Nullable Object> values) {
                RecordedSignal row =
                        RecordedSignal.of(values.stream().map(String::valueOf).toList());
                // Signals of removed instruments are left out.
                universe.bySymbol(row.symbol()).map(Instrument::id).ifPresent(id -> found.add(row.signal(id)));
            }

            @Override
            public void end(boolean complete) {}
        });
        return new SignalBatch(new BatchHeader(0, 0, 0, 0, 0, 0), found);
    }
}
