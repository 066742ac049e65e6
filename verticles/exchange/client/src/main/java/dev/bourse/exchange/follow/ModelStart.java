package dev.bourse.exchange.follow;

import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import java.util.function.Consumer;

/**
 * The point from which a model receives outputs. The first one has the next number.
 *
 * @param kind where the initial state comes from
 * @param number the last output that is already in the model, or 0 if there is none
 * @param missed how many outputs were purged before the reader received them; 0 at a first start
 * @param filling fills an empty model with the initial state
 * @param timelines those of an initial state that another process has supplied, otherwise none
 */
public record ModelStart(Kind kind, long number, long missed, Consumer<ExchangeModel> filling, Timelines timelines) {
    /** A start whose timelines the subscription knows. */
    public ModelStart(Kind kind, long number, long missed, Consumer<ExchangeModel> filling) {
        this(kind, number, missed, filling, Timelines.NONE);
    }

    /** Where the initial state comes from. */
    public enum Kind {
        /** The model is empty and receives all outputs. */
        FIRST,
        /** From a snapshot of the same model. */
        SNAPSHOT,
        /** From the state of the exchange, because older outputs were purged. */
        EXCHANGE_STATE
    }

    /** Returns the start at output 1. */
    public static ModelStart first() {
        return new ModelStart(Kind.FIRST, 0, 0, model -> {});
    }

    /** Returns a start from a state of the exchange. */
    public static ModelStart from(ExchangeState state, long missed) {
        return new ModelStart(Kind.EXCHANGE_STATE, state.number(), missed, model -> model.seed(state));
    }

    /**
     * Fills an empty model with the initial state. If the snapshot is damaged, this method throws an exception and the
     * model must not be used.
     */
    public void fill(ExchangeModel fresh) {
        filling.accept(fresh);
    }
}
