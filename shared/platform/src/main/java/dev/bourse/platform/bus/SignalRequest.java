package dev.bourse.platform.bus;

import dev.bourse.market.message.Signal;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * A request to the history for signals that the analysis does not have. The answer is a batch with the newest signals,
 * newest first. The owner of a partition gets the same request for the explanation of one signal.
 *
 * @param symbol only signals of this instrument
 * @param engine only signals of this engine
 * @param cause only signals of this tick
 * @param limit most signals
 * @param neutral whether {@linkplain Signal#neutral neutral} signals are wanted too
 */
public record SignalRequest(
        Optional<String> symbol, Optional<String> engine, Optional<Signal.Cause> cause, int limit, boolean neutral) {
    /** The address of the history on the event bus. */
    public static final String ADDRESS = "history.signals";

    /** The history's address for scorecards. A request is an engine ID, and the reply is the API's Scorecard. */
    public static final String SCORECARD_ADDRESS = "history.scorecard";

    /** A request for the signals of all ticks. */
    public SignalRequest(Optional<String> symbol, Optional<String> engine, int limit) {
        this(symbol, engine, Optional.empty(), limit);
    }

    /** A request for signals of all classes. */
    public SignalRequest(Optional<String> symbol, Optional<String> engine, Optional<Signal.Cause> cause, int limit) {
        this(symbol, engine, cause, limit, true);
    }

    /** This request with or without neutral signals. */
    public SignalRequest withNeutral(boolean wanted) {
        return new SignalRequest(symbol, engine, cause, limit, wanted);
    }

    /** Reads the message of {@link #json}. */
    public static SignalRequest of(JsonObject message) {
        return new SignalRequest(
                Optional.ofNullable(message.getString("symbol")),
                Optional.ofNullable(message.getString("engine")),
                Optional.ofNullable(message.getLong("sequence"))
                        .map(sequence -> new Signal.Cause(sequence, message.getLong("time"))),
                message.getInteger("limit"),
                message.getBoolean("neutral", true));
    }

    /** The message on the event bus. */
    public JsonObject json() {
        JsonObject message = new JsonObject().put("limit", limit).put("neutral", neutral);
        symbol.ifPresent(text -> message.put("symbol", text));
        engine.ifPresent(text -> message.put("engine", text));
        cause.ifPresent(tick -> message.put("sequence", tick.sequence()).put("time", tick.time()));

        return message;
    }

    /** Whether the request selects this signal. */
    public boolean matches(Signal signal) {
        return (cause.isEmpty() || cause.get().equals(signal.cause()))
                && (symbol.isEmpty() || symbol.get().equals(signal.symbol()))
                && (engine.isEmpty() || engine.get().equals(signal.source().engine()))
                && (neutral || !signal.neutral());
    }
}
