package dev.bourse.platform.http;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.json.JsonObject;
import java.util.function.IntFunction;

/** Writes instruments of the analysis by the schema {@code Instrument} of the contract. */
public final class InstrumentDocument {
    private InstrumentDocument() {}

    /** One instrument. Its steps are decimal texts with all decimals of the instrument. */
    public static Api.Instrument of(Instrument instrument) {
        return new Api.Instrument()
                .symbol(instrument.symbol())
                .tickSize(Decimals.format(instrument.tickSize(), instrument.priceDecimals()))
                .lotSize(Decimals.format(instrument.lotSize(), instrument.sizeDecimals()));
    }

    /** The page that a request asks for, of a list with {@code total} instruments. */
    public static JsonObject page(ApiRequest request, int total, IntFunction<Instrument> instruments) {
        return Pages.byPosition(
                "instruments",
                total,
                request.whole(Parameters.AFTER, 0),
                request.number(Parameters.LIMIT, 100),
                at -> of(instruments.apply(at)));
    }
}
