package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.OrderOptionsSetEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/** The options of an order inside the core, which reuses the object so that it allocates nothing. */
@SuppressWarnings("EnumOrdinal") // The ordinal of a field is the index of its value.
public final class MutableOptions implements OrderOptions {
    private static final int FIRST = OrderField.PLAIN.length;

    private final long[] values = new long[OrderField.OPTIONS.length];

    @Override
    public long get(OrderField option) {
        return values[option.ordinal() - FIRST];
    }

    /** Sets one option. */
    public void set(OrderField option, long value) {
        values[option.ordinal() - FIRST] = value;
    }

    /** Returns whether no option is used. */
    public boolean isEmpty() {
        long any = 0;
        for (long value : values) {
            any |= value;
        }
        return any == 0;
    }

    /** Removes all options. */
    public void clear() {
        Arrays.fill(values, 0);
    }

    /** Copies other options. */
    public void set(MutableOptions other) {
        System.arraycopy(other.values, 0, values, 0, values.length);
    }

    /** Converts the options to ticks that are finer by a factor. */
    public void refine(long factor) {
        for (OrderField option : OrderField.OPTIONS) {
            set(option, get(option) * (option.countsTicks() ? factor : 1));
        }
    }

    /** Reads the options of a command. */
    public void read(PlaceOrderWithOptionsDecoder command) {
        for (OrderField option : OrderField.OPTIONS) {
            set(option, option.readCommand(command.buffer(), command.offset()));
        }
    }

    /** Writes the options into an output. */
    public void write(OrderOptionsSetEncoder event) {
        for (OrderField option : OrderField.OPTIONS) {
            option.writeOutput(event.buffer(), event.offset(), get(option));
        }
    }

    /** Saves or loads the options. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.flag("plain order", isEmpty())) {
            clear();
        } else {
            for (OrderField option : OrderField.OPTIONS) {
                set(option, snapshot.since(option.since()) ? snapshot.number(option.wireName(), get(option)) : 0);
            }
        }
    }
}
