package dev.bourse.web.stream;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateJson;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.http.SignalDocument;
import dev.bourse.web.market.NewestState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The states and signals as JSON. Each is written once in an update, however many clients get it. */
final class StreamDocuments {
    private final Map<StateLayout, List<StateColumns.Column>> columns = new HashMap<>();
    private final Map<Integer, String> states = new HashMap<>();
    private final Map<Long, String> signals = new HashMap<>();

    String state(Instrument instrument, NewestState state) {
        return states.computeIfAbsent(
                instrument.id(),
                absent -> StateJson.of(
                        instrument,
                        columns.computeIfAbsent(state.layout(), layout -> new StateColumns(layout).list()),
                        state.record(),
                        (name, value) -> {}));
    }

    String signal(long number, Signal signal) {
        return signals.computeIfAbsent(
                number, absent -> SignalDocument.of(signal).json().encode());
    }
}
