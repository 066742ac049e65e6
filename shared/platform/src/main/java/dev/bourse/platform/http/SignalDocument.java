package dev.bourse.platform.http;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalPrice;
import dev.bourse.market.message.SignalReason;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** Writes the document {@code Signal} of the API, which is also the message of the channel {@code signals} in Redis. */
public final class SignalDocument {
    private SignalDocument() {}

    /** The document of a signal. It has no price if the engine did not use it. */
    public static JsonObject of(Signal signal) {
        JsonObject json = new JsonObject()
                .put("sequence", signal.cause().sequence())
                // The analysis counts milliseconds, and the API microseconds.
                .put("time", signal.cause().time() * 1_000)
                .put("symbol", signal.symbol())
                .put("engine", signal.source().engine())
                .put("version", signal.source().version())
                .put("class", signal.signalClass())
                .put("strength", signal.strength())
                .put("reason", SignalReason.of(signal));
        if (signal.neutral()) {
            json.put("neutral", true);
        }
        Signal.@Nullable Input price = SignalPrice.of(signal);
        return price == null ? json : json.put("price", Decimals.format(price.value(), price.decimals()));
    }
}
