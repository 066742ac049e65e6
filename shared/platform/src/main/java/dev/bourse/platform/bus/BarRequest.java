package dev.bourse.platform.bus;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request to the history for bars that the analysis does not have. The answer has the field {@code bars} in the form
 * of {@link BarJson}, oldest first.
 *
 * @param symbol the instrument
 * @param period the length of a bar
 * @param before only bars that start before this time in milliseconds, or {@link #NOW}
 * @param limit most bars. The newest are sent
 * @param priceDecimals fewest decimals of the prices
 * @param sizeDecimals fewest decimals of the volume
 * @param formerSymbols the symbols under which older ticks are recorded
 */
public record BarRequest(
        String symbol,
        BarSize period,
        long before,
        int limit,
        int priceDecimals,
        int sizeDecimals,
        List<String> formerSymbols) {
    /** The address of the history on the event bus. */
    public static final String ADDRESS = "history.candles";
    /**
     * Takes an array of requests for one period. The response is their {@linkplain #pack packed} bars, concatenated.
     */
    public static final String BATCH_ADDRESS = "history.candles.batch";

    /** Selects the newest bars. */
    public static final long NOW = Long.MAX_VALUE;

    private static final int PACKED_BAR_BYTES = 7 * Long.BYTES;

    /** A request for an instrument that has never had another symbol. */
    public BarRequest(String symbol, BarSize period, long before, int limit, int priceDecimals, int sizeDecimals) {
        this(symbol, period, before, limit, priceDecimals, sizeDecimals, List.of());
    }

    /** A request for an instrument. */
    public static BarRequest of(Instrument instrument, BarSize period, long before, int limit) {
        return new BarRequest(
                instrument.symbol(),
                period,
                before,
                limit,
                instrument.priceDecimals(),
                instrument.sizeDecimals(),
                instrument.formerSymbols());
    }

    /** Reads the message of {@link #json}. */
    public static BarRequest of(JsonObject message) {
        return new BarRequest(
                message.getString("symbol"),
                BarSize.parse(message.getString("period")),
                message.getLong("before"),
                message.getInteger("limit"),
                message.getInteger("priceDecimals"),
                message.getInteger("sizeDecimals"),
                message.getJsonArray("formerSymbols", new JsonArray()).stream()
                        .map(String::valueOf)
                        .toList());
    }

    /** The message on the event bus. */
    public JsonObject json() {
        return new JsonObject()
                .put("symbol", symbol)
                .put("period", period.toString())
                .put("before", before)
                .put("limit", limit)
                .put("priceDecimals", priceDecimals)
                .put("sizeDecimals", sizeDecimals)
                .put("formerSymbols", new JsonArray(formerSymbols));
    }

    /** Encodes what indicators read: times, prices in this request's decimals, and the volume as a double. */
    public byte[] pack(List<Bar> bars) {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + bars.size() * PACKED_BAR_BYTES)
                .putInt(bars.size());
        for (Bar bar : bars) {
            out.putLong(bar.start())
                    .putLong(bar.end())
                    .putDouble(bar.totals().volume().doubleValue());
            for (Function<Bar.Prices, BigDecimal> price : List.<Function<Bar.Prices, BigDecimal>>of(
                    Bar.Prices::open, Bar.Prices::high, Bar.Prices::low, Bar.Prices::close)) {
                out.putLong(bar.prices().map(price).map(this::units).orElse(StateField.ABSENT));
            }
        }
        return out.array();
    }

    private long units(BigDecimal price) {
        return price.setScale(priceDecimals, RoundingMode.HALF_EVEN)
                .unscaledValue()
                .longValueExact();
    }

    /** Reads the result of {@link #pack} from the buffer's position. */
    public List<Bar> unpack(ByteBuffer in) {
        List<Bar> bars = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            long start = in.getLong();
            long end = in.getLong();
            BigDecimal volume = BigDecimal.valueOf(in.getDouble()).setScale(sizeDecimals, RoundingMode.HALF_EVEN);
            boolean hasPrices = in.getLong(in.position()) != StateField.ABSENT;
            Bar.Prices prices = new Bar.Prices(price(in), price(in), price(in), price(in));
            bars.add(new Bar(
                    start,
                    end,
                    hasPrices ? Optional.of(prices) : Optional.empty(),
                    new Bar.Totals(volume, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, 0)));
        }
        return bars;
    }

    private BigDecimal price(ByteBuffer in) {
        return BigDecimal.valueOf(in.getLong(), priceDecimals);
    }
}
