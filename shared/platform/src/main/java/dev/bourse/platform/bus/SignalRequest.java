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
 * @param earlier only signals of this version and class before this time. The history answers with one for each minute
 */
public record SignalRequest(
        Optional<String> symbol,
        Optional<String> engine,
        Optional<Signal.Cause> cause,
        int limit,
        boolean neutral,
        Optional<Earlier> earlier) {
    /** The address of the history on the event bus. */
    public static final String ADDRESS = "history.signals";

    /** The signals of one version and class before a time, in milliseconds since 1970. */
    public record Earlier(String version, String signalClass, long before) {
        private boolean matches(Signal signal) {
            return signal.source().version().equals(version)
                    && signal.signalClass().equals(signalClass)
                    && signal.cause().time() < before;
        }
    }

    /** A request for the signals of all ticks. */
    public SignalRequest(Optional<String> symbol, Optional<String> engine, int limit) {
        this(symbol, engine, Optional.empty(), limit);
    }

    /** A request for signals of all classes. */
    public SignalRequest(Optional<String> symbol, Optional<String> engine, Optional<Signal.Cause> cause, int limit) {
        this(symbol, engine, cause, limit, true, Optional.empty());
    }

    /** This request with or without neutral signals. */
    public SignalRequest withNeutral(boolean wanted) {
        return new SignalRequest(symbol, engine, cause, limit, wanted, earlier);
    }

    /** This request for earlier signals of one kind. */
    public SignalRequest like(Earlier kind) {
        return new SignalRequest(symbol, engine, cause, limit, neutral, Optional.of(kind));
    }

    /** Reads the message of {@link #json}. */
    public static SignalRequest of(JsonObject message) {
        return new SignalRequest(
                Optional.ofNullable(message.getString("symbol")),
                Optional.ofNullable(message.getString("engine")),
                Optional.ofNullable(message.getLong("sequence"))
                        .map(sequence -> new Signal.Cause(sequence, message.getLong("time"))),
                message.getInteger("limit"),
                message.getBoolean("neutral", true),
                Optional.ofNullable(message.getLong("before"))
                        .map(before -> new Earlier(message.getString("version"), message.getString("class"), before)));
    }

    /** The message on the event bus. */
    public JsonObject json() {
        JsonObject message = new JsonObject().put("limit", limit).put("neutral", neutral);
        symbol.ifPresent(text -> message.put("symbol", text));
        engine.ifPresent(text -> message.put("engine", text));
        cause.ifPresent(tick -> message.put("sequence", tick.sequence()).put("time", tick.time()));
        earlier.ifPresent(kind -> message.put("version", kind.version)
                .put("class", kind.signalClass)
                .put("before", kind.before));
        return message;
    }

    /** Whether the request selects this signal. */
    public boolean matches(Signal signal) {
        return (cause.isEmpty() || cause.get().equals(signal.cause()))
                && (symbol.isEmpty() || symbol.get().equals(signal.symbol()))
                && (engine.isEmpty() || engine.get().equals(signal.source().engine()))
                && (neutral || !signal.neutral())
                && (earlier.isEmpty() || earlier.get().matches(signal));
    }
}
