package dev.bourse.web.stream;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateJson;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.SignalDocument;
import dev.bourse.web.market.NewestState;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** The states and signals as JSON. Each is written once in an update, however many clients get it. */
final class StreamDocuments {
    private final Map<StateLayout, List<StateColumns.Column>> columns = new HashMap<>();
    private final Map<Integer, String> states = new HashMap<>();
    private final IdentityHashMap<Signal, String> signals = new IdentityHashMap<>();
    private final IdentityHashMap<Signal, String> redacted = new IdentityHashMap<>();
    private final Map<RetainedSignals.Stored, SignalBatch> batches = new HashMap<>();

    String state(Instrument instrument, NewestState state) {
        return states.computeIfAbsent(
                instrument.id(),
                absent -> StateJson.of(
                        instrument,
                        columns.computeIfAbsent(state.layout(), layout -> new StateColumns(layout).list()),
                        state.record(),
                        (name, value) -> {}));
    }

    SignalBatch batch(RetainedSignals.Stored stored) {
        return batches.computeIfAbsent(stored, RetainedSignals.Stored::decode);
    }

    /** The shared document of a signal, extended by one client's cursor. */
    String signal(Signal signal, SignalCursor cursor, FormulaFilter formulas) {
        String shared = (formulas.hides(signal.source()) ? redacted : signals)
                .computeIfAbsent(
                        signal,
                        absent ->
                                formulas.apply(SignalDocument.of(signal).json()).encode());
        return shared.substring(0, shared.length() - 1) + ",\"cursor\":\"" + cursor + "\"}";
    }
}
