package dev.bourse.gateway.model;

import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** A traded instrument: its assets, steps, fees and phase. Not thread-safe. */
public final class ListedInstrument {
    /** Decimal places that an average price has in addition to those of a price. */
    private static final int EXTRA_DIGITS = 6;

    private final int id;
    private final String symbol;
    private final Asset base;
    private final Asset quote;
    private final long lotBaseUnits;
    private final long tickQuoteUnits;
    private final Step lot;
    private final @Nullable Step tick;
    final MarkPrices prices = new MarkPrices();
    private final MarketBook book = new MarketBook();
    private final TradedVolume volume = new TradedVolume();
    int makerFeeBps;
    int takerFeeBps;
    MatchingPolicy matchingPolicy = MatchingPolicy.PRICE_TIME;
    Phase phase = Phase.CLOSED;
    Rules rules = Rules.NONE;
    Bounds bounds = Bounds.DEFAULT;
    boolean delisted;

    ListedInstrument(int id, String symbol, Asset base, Asset quote, long lotBaseUnits, long tickQuoteUnits) {
        this.id = id;
        this.symbol = symbol;
        this.base = base;
        this.quote = quote;
        this.lotBaseUnits = lotBaseUnits;
        this.tickQuoteUnits = tickQuoteUnits;
        lot = new Step(BigDecimal.valueOf(lotBaseUnits, base.decimals()));
        tick = tick(quote.step().size().multiply(BigDecimal.valueOf(tickQuoteUnits)), lot.size());
    }

    public int id() {
        return id;
    }

    public String symbol() {
        return symbol;
    }

    public Asset base() {
        return base;
    }

    public Asset quote() {
        return quote;
    }

    public int makerFeeBps() {
        return makerFeeBps;
    }

    public int takerFeeBps() {
        return takerFeeBps;
    }

    public MatchingPolicy matchingPolicy() {
        return matchingPolicy;
    }

    public Phase phase() {
        return phase;
    }

    /** The resting orders. Only the model changes them. */
    public MarketBook book() {
        return book;
    }

    public TradedVolume volume() {
        return volume;
    }

    /** The limits and price bands for orders. */
    public Rules rules() {
        return rules;
    }

    /** The bounds for the work of commands. */
    public Bounds bounds() {
        return bounds;
    }

    /** Returns true if the instrument was delisted, which is permanent. */
    public boolean isDelisted() {
        return delisted;
    }

    /** The step of quantities, in the base asset. */
    public Step lot() {
        return lot;
    }

    /** The step of prices, in the quote asset per unit of the base asset. */
    public Step tick() {
        if (tick == null) {
            throw new IllegalStateException("the prices of " + symbol + " are not decimal numbers");
        }
        return tick;
    }

    /** The step of a field of an order in this instrument. It is 1 for the fields that are no decimal numbers. */
    public Step step(OrderField field) {
        return switch (field.unit()) {
            case TICKS -> tick();
            case LOTS -> lot;
            case MONEY -> quote.step();
            case TIME, NUMBER, FLAG, CHOICE, INTERNAL -> new Step(BigDecimal.ONE);
        };
    }

    /** Returns false if prices are not decimal numbers, for example with a tick of one third. */
    public boolean hasDecimalPrices() {
        return tick != null;
    }

    /**
     * The average price, rounded to six more decimal places than a price has.
     *
     * @param lots executed quantity
     * @param value what the lots cost, in smallest units of the quote asset
     */
    public String averagePrice(long lots, long value) {
        return averagePrice(lots, BigInteger.valueOf(value));
    }

    /** The average price for a value of any size. */
    public String averagePrice(long lots, BigInteger value) {
        int digits = tick().size().scale();
        BigDecimal average = new BigDecimal(value, quote.decimals())
                .divide(lot.size().multiply(BigDecimal.valueOf(lots)), digits + EXTRA_DIGITS, RoundingMode.HALF_UP)
                .stripTrailingZeros();
        return average.setScale(Math.max(digits, average.scale())).toPlainString();
    }

    /** The price of the last trade in ticks, 0 before the first. */
    public long lastPrice() {
        return prices.last / tickQuoteUnits;
    }

    void traded(long priceTicks) {
        prices.trade(value(priceTicks, 1));
    }

    /** Converts lots to smallest units of the base asset. */
    long baseUnits(long lots) {
        return lots * lotBaseUnits;
    }

    /** What lots cost at a price, in smallest units of the quote asset. */
    long value(long priceTicks, long lots) {
        return priceTicks * lots * tickQuoteUnits;
    }

    private static @Nullable Step tick(BigDecimal quoteOfLot, BigDecimal lot) {
        try {
            BigDecimal size = quoteOfLot.divide(lot);
            return new Step(size.stripTrailingZeros().scale() < 0 ? size.setScale(0) : size.stripTrailingZeros());
        } catch (ArithmeticException notDecimal) {
            return null;
        }
    }

    /** What never changes after an instrument was listed. */
    record Listing(int id, String symbol, Asset base, Asset quote, long lotBaseUnits, long tickQuoteUnits) {
        ListedInstrument instrument() {
            return new ListedInstrument(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits);
        }
    }

    Listing listing() {
        return new Listing(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits);
    }

    void transfer(Snapshot snapshot) {
        makerFeeBps = snapshot.integer("maker fee bps", makerFeeBps);
        takerFeeBps = snapshot.integer("taker fee bps", takerFeeBps);
        matchingPolicy = snapshot.value("matching policy", matchingPolicy);
        bounds = snapshot.value("bounds", bounds);
        phase = snapshot.value("phase", phase);
        delisted = snapshot.flag("delisted", delisted);
        rules = snapshot.value("rules", rules);
        prices.transfer(snapshot);
        book.transfer(snapshot);
        volume.transfer(snapshot);
    }
}
