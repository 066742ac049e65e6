package dev.bourse.history.record;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Reads the rows that {@link BatchRows} has written for signals. */
public final class RecordedSignal {
    private static final int TIME = 0;
    private static final int SYMBOL = 1;
    private static final int SEQUENCE = 2;
    private static final int ENGINE = 3;
    private static final int VERSION = 4;
    private static final int CLASS = 5;
    private static final int STRENGTH = 6;
    private static final int INPUTS = 7;

    private final List<String> fields;

    private RecordedSignal(List<String> fields) {
        this.fields = fields;
    }

    /** A row: time in milliseconds, symbol, sequence, engine, version, class, strength and inputs. */
    public static RecordedSignal of(List<String> fields) {
        return new RecordedSignal(List.copyOf(fields));
    }

    /** The symbol of the instrument. */
    public String symbol() {
        return fields.get(SYMBOL);
    }

    /** The signal. */
    public Signal signal(int instrument) {
        return new Signal(
                instrument,
                symbol(),
                new Signal.Source(fields.get(ENGINE), fields.get(VERSION)),
                fields.get(CLASS),
                new BigDecimal(fields.get(STRENGTH))
                        .movePointRight(BatchRows.STRENGTH_DECIMALS)
                        .longValueExact(),
                new Signal.Cause(Long.parseLong(fields.get(SEQUENCE)), Long.parseLong(fields.get(TIME))),
                inputs(fields.get(INPUTS)));
    }

    private static List<Signal.Input> inputs(String text) {
        List<Signal.Input> inputs = new ArrayList<>();
        for (String input : text.isEmpty() ? new String[0] : text.split(" ")) {
            int equals = input.lastIndexOf('=');
            BigDecimal value = new BigDecimal(input.substring(equals + 1));
            inputs.add(new Signal.Input(
                    input.substring(0, equals), value.unscaledValue().longValueExact(), value.scale()));
        }
        return inputs;
    }
}
