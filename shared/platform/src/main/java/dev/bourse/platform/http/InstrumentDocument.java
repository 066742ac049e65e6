package dev.bourse.platform.http;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Writes instruments of the analysis by the schema {@code Instrument} of the contract. */
public final class InstrumentDocument {
    private InstrumentDocument() {}

    /** One instrument. Its steps are decimal texts with all decimals of the instrument. */
    public static JsonObject of(Instrument instrument) {
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("tickSize", Decimals.format(instrument.tickSize(), instrument.priceDecimals()))
                .put("lotSize", Decimals.format(instrument.lotSize(), instrument.sizeDecimals()));
    }

    /** A page of instruments, and the number of all. */
    public static JsonObject page(int total, List<Instrument> page) {
        JsonArray instruments = new JsonArray();
        page.forEach(instrument -> instruments.add(of(instrument)));
        return new JsonObject().put("total", total).put("instruments", instruments);
    }
}
