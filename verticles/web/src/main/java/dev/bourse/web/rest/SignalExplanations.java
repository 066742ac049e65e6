package dev.bourse.web.rest;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.bus.SignalRequest;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.ExplanationDocument;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import dev.bourse.web.observe.HistoryQueries;
import dev.bourse.web.observe.OwnerQueries;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Asks the owner of a signal for its explanation. For an older signal, the history has the inputs. Used on the clients'
 * context.
 */
final class SignalExplanations {

    private final OwnerQueries owners;
    private final HistoryQueries history;

    SignalExplanations(OwnerQueries owners, HistoryQueries history) {
        this.owners = owners;
        this.history = history;
    }

    Future<JsonObject> explain(Instrument instrument, ApiRequest call) {
        Signal.Cause cause = new Signal.Cause(
                Long.parseLong(call.required(Parameters.SEQUENCE)),
                Long.parseLong(call.required(Parameters.TIME)) / 1_000);
        // A tick and a bar close in the same millisecond can each cause a signal.
        SignalRequest request = new SignalRequest(
                Optional.of(instrument.symbol()), call.text(Parameters.ENGINE), Optional.of(cause), 2);
        Optional<String> signalClass = call.text(Parameters.CLASS);

        return owners.explanation(instrument.id(), request, signalClass)
                .compose(found -> found.map(Future::succeededFuture).orElseGet(() -> recorded(request, signalClass)));
    }

    private Future<JsonObject> recorded(SignalRequest request, Optional<String> signalClass) {
        return history.signals(request, List.of())
                .map(signals -> signals.stream()
                        .filter(signal ->
                                signalClass.map(signal.signalClass()::equals).orElse(true))
                        .findFirst()
                        .map(signal -> new ExplanationDocument(signal).tooOld())
                        .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_SIGNAL)));
    }
}
