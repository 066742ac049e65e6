package dev.bourse.web.rest;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.SignalRequest;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.web.market.SignalOutcome;
import dev.bourse.web.observe.HistoryQueries;
import dev.bourse.web.observe.OwnerQueries;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers what the price did after an instrument's earlier signals of one kind. Signals and candles come from the
 * analysis and the history, so nothing is stored for it, and a restart loses nothing. Used on the clients' context.
 */
record SignalOutcomes(Vertx vertx, OwnerQueries owners, HistoryQueries history) {
    private static final List<Integer> MINUTES = List.of(1, 5, 30);
    private static final int MAX_SIGNALS = 1_000;
    private static final int MAX_CANDLES = 1_500;

    Future<JsonObject> before(Instrument instrument, ApiRequest call) {
        long time = Long.parseLong(call.required("time")) / 1_000;
        // Round down to the minute, so that the history can reuse its answer for all signals of that minute.
        long until = time - time % SignalOutcome.MINUTE;
        Optional<String> engine = Optional.of(call.required("engine"));
        SignalRequest request = new SignalRequest(Optional.of(instrument.symbol()), engine, MAX_SIGNALS)
                .like(new SignalRequest.Earlier(call.required("version"), call.required("class"), until));
        return owners.signals(instrument.id(), engine, true, MAX_SIGNALS)
                .compose(recent -> history.signals(request, List.of())
                        .map(recorded -> Stream.concat(recent.signals().stream(), recorded.stream())
                                .filter(request::matches)
                                .toList()))
                .compose(signals -> candles(instrument, signals, until)
                        .compose(candles -> vertx.executeBlocking(() -> document(signals, candles, until), false)));
    }

    private Future<List<Bar>> candles(Instrument instrument, List<Signal> signals, long until) {
        long oldest = signals.stream()
                .mapToLong(signal -> signal.cause().time())
                .min()
                .orElse(until);
        int count = (int) Math.min(MAX_CANDLES, Math.ceilDiv(until - oldest, SignalOutcome.MINUTE));
        return count == 0
                ? Future.succeededFuture(List.of())
                : new BarLookup(vertx, owners, history, Optional.empty(), false)
                        .before(instrument, BarSize.MINUTE, count, AnalysisDocuments.micros(until))
                        .map(BarLookup.Found::real);
    }

    private static JsonObject document(List<Signal> signals, List<Bar> candles, long until) {
        List<Long> times = signals.stream().map(signal -> signal.cause().time()).toList();
        List<Api.SignalOutcomesOutcomesItem> outcomes = new ArrayList<>();
        for (int minutes : MINUTES) {
            SignalOutcome outcome = SignalOutcome.of(minutes, times, candles, until);
            Api.SignalOutcomesOutcomesItem json = new Api.SignalOutcomesOutcomesItem()
                    .seconds(minutes * 60L)
                    .cases(outcome.changes().size())
                    .rises(outcome.count(1))
                    .falls(outcome.count(-1));
            outcome.median().ifPresent(median -> json.median(median.doubleValue()));
            outcomes.add(json);
        }
        return new Api.SignalOutcomes().outcomes(outcomes).json();
    }
}
