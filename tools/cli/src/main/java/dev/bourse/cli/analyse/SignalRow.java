package dev.bourse.cli.analyse;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateField;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats a signal as a row of {@code signals.csv}. */
public final class SignalRow {
    private SignalRow() {}

    /** Returns the row without a line break. */
    public static String of(Signal signal) {
        Map<String, String> inputs =
                signal.inputs().stream().collect(Collectors.toMap(Signal.Input::name, SignalRow::text));
        return String.join(
                ",",
                String.valueOf(signal.cause().time()),
                signal.symbol(),
                String.valueOf(signal.cause().sequence()),
                signal.source().engine(),
                signal.source().version(),
                signal.signalClass(),
                Decimals.format(signal.strength(), 4),
                inputs.getOrDefault("last", ""),
                signal.inputs().stream()
                        .map(input -> input.name() + "=" + inputs.get(input.name()))
                        .collect(Collectors.joining(";")));
    }

    private static String text(Signal.Input input) {
        // Averages and deviations can have more decimals than prices.
        return input.value() == StateField.ABSENT
                ? ""
                : BigDecimal.valueOf(input.value(), input.decimals()).toPlainString();
    }
}
