package dev.bourse.gateway.model;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.book.TickSizes;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.TickDivisor;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.request.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A traded instrument: its assets, steps, fees and phase. Not thread-safe. */
public final class ListedInstrument implements OrderSteps, PricedInstrument {
    /** Decimal places that an average price has in addition to those of a price. */
    private static final int EXTRA_DIGITS = 6;

    private final int id;

    private final Asset quote;
    private final long lotBaseUnits;
    private final long tickQuoteUnits;
    private final Step lot;
    private @Nullable Step tick;
    private TickHistory ticks = TickHistory.of(1);
    private TickTable grid = TickTable.EVERY_TICK;
    final MarkPrices prices = new MarkPrices();
    private final MarketBook book = new MarketBook();
    private final TradedVolume volume = new TradedVolume();
    FeeSchedule fees = FeeSchedule.FREE;
    FeeAsset feeAsset = FeeAsset.QUOTE;
    AuctionDurations durations = AuctionDurations.DEFAULT;

    @Nullable
    BreakerStatus breaker;

    MatchingPolicy matchingPolicy = MatchingPolicy.PRICE_TIME;
    final SortedSet<String> formerSymbols = new TreeSet<>();
    String symbol;
    Asset base;
    Phase phase = Phase.CLOSED;
    Rules rules = Rules.NONE;
    Bounds bounds = Bounds.DEFAULT;
    boolean delisted;
    MarginTerms marginTerms;
    long marketPrice;
    private long markPrice;
    private long closingMark;

    ListedInstrument(int id, String symbol, Asset base, Asset quote, long lotBaseUnits, long tickQuoteUnits) {
        this.id = id;
        this.symbol = symbol;
        this.base = base;
        this.quote = quote;
        this.lotBaseUnits = lotBaseUnits;
        this.tickQuoteUnits = tickQuoteUnits;
        BigDecimal lotSize = BigDecimal.valueOf(lotBaseUnits, base.decimals()).stripTrailingZeros();
        lot = new Step(lotSize.setScale(Math.max(0, lotSize.scale())));
        tick = decimalTick(1);
        marginTerms = MarginTerms.standard(quote.decimals());
    }

    @Override
    public int id() {
        return id;
    }

    public String symbol() {
        return symbol;
    }

    /** The symbols that the instrument had before its present one, in alphabetical order. */
    public List<String> formerSymbols() {
        return formerSymbols.stream().filter(former -> !former.equals(symbol)).toList();
    }

    /** Whether the instrument has or had a symbol. */
    public boolean isNamed(String name) {
        return symbol.equals(name) || formerSymbols.contains(name);
    }

    public Asset base() {
        return base;
    }

    public Asset quote() {
        return quote;
    }

    @Override
    public int baseAssetId() {
        return base.id();
    }

    @Override
    public int quoteAssetId() {
        return quote.id();
    }

    @Override
    public int baseDecimals() {
        return base.decimals();
    }

    @Override
    public long lotBaseUnits() {
        return lotBaseUnits;
    }

    @Override
    public long tickQuoteUnits() {
        return tickQuoteUnits;
    }

    @Override
    public MarginTerms marginTerms() {
        return marginTerms;
    }

    @Override
    public long marketPrice() {
        return marketPrice;
    }

    @Override
    public long markPrice() {
        return markPrice;
    }

    @Override
    public long closingMark() {
        return closingMark;
    }

    /** Sets the prices of margin in ticks. The exchange reports them only while it has margin accounts. */
    void mark(long market, long mark, long close) {
        marketPrice = market;
        markPrice = mark;
        closingMark = close;
    }

    /** The fees of accounts without a schedule. */
    public FeeSchedule fees() {
        return fees;
    }

    /** The asset in which new orders pay their fees. */
    public FeeAsset feeAsset() {
        return feeAsset;
    }

    /** The state of the index, if the circuit breaker has halted the instrument. */
    public Optional<IndexState> haltingIndex() {
        return Optional.ofNullable(breaker)
                .map(BreakerStatus::index)
                .filter(index -> index.halting() && phase == Phase.HALTED);
    }

    /** How long its auctions last. */
    public AuctionDurations durations() {
        return durations;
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
    @Override
    public boolean isDelisted() {
        return delisted;
    }

    /** The step of quantities, in the base asset. */
    public Step lot() {
        return lot;
    }

    /**
     * The price of one tick, in the quote asset per unit of the base asset. The {@link #grid} may allow fewer prices.
     */
    public Step tick() {
        return tick(tickDivisor());
    }

    /** The price of one tick with a divisor. */
    public Step tick(int divisor) {
        Step step = divisor == tickDivisor() ? tick : decimalTick(divisor);
        if (step == null) {
            throw new IllegalStateException("the prices of " + symbol + " are not decimal numbers");
        }
        return step;
    }

    /** The tick in which the prices of an output are expressed. */
    public Step tickAt(long sequence) {
        return tick(ticks.divisorAt(sequence));
    }

    /** The present tick divisor. */
    @Override
    public int tickDivisor() {
        return ticks.divisor();
    }

    /** The tick divisor, now and earlier. */
    public TickHistory ticks() {
        return ticks;
    }

    /** The allowed prices in ticks. */
    public TickTable grid() {
        return grid;
    }

    /** The allowed prices in decimal numbers. */
    public TickSizes tickSizes() {
        return new TickSizes(tick().size(), grid);
    }

    /**
     * Returns true if the tick was never refined and is the smallest price step. Binary orders can then omit the
     * divisor.
     */
    public boolean countsInTickSize() {
        return !ticks.isRefined() && (grid.allowsEveryTick() || grid.smallestStep() == 1);
    }

    /** Fails if the price of a request is not allowed. The problem names the step at that price. */
    @Override
    public void requireOnGrid(String field, @Nullable Object price) {
        if (price != null && !grid.allowsEveryTick()) {
            new Step(tickSizes().at(Field.decimal(field, price))).count(field, price);
        }
    }

    /** Adds the current tick divisor to a command that places or replaces an order. */
    public byte[] withDivisor(byte[] command) {
        return TickDivisor.name(command, tickDivisor());
    }

    void setTicks(TickHistory history, TickTable table) {
        ticks = history;
        grid = table;
        tick = decimalTick(history.divisor());
    }

    /** Converts the instrument's prices to ticks that are finer by a factor. */
    void refine(int factor) {
        rules = rules.withBands(rules.collarBps(), rules.bandBps(), rules.referencePrice() * factor);
        prices.refine(factor);
        book.refine(factor);
    }

    /** The step of a field of an order in this instrument. It is 1 for the fields that are no decimal numbers. */
    @Override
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
        return averagePrice(lot.times(lots), BigInteger.valueOf(value));
    }

    /** The average price of a quantity of the base asset, for a value of any size. */
    public String averagePrice(BigDecimal quantity, BigInteger value) {
        int digits = tick().size().scale();
        BigDecimal average = new BigDecimal(value, quote.decimals())
                .divide(quantity, digits + EXTRA_DIGITS, RoundingMode.HALF_UP)
                .stripTrailingZeros();
        return average.setScale(Math.max(digits, average.scale())).toPlainString();
    }

    /** The price of the last trade in ticks, 0 before the first. */
    public long lastPrice() {
        return prices.last / tickQuoteUnits;
    }

    /** The last price of the day before in ticks, or the first price if there was none. */
    public long previousClose() {
        return prices.previousClose / tickQuoteUnits;
    }

    void executedAt(long priceTicks) {
        traded(priceTicks);
        marketPrice = priceTicks;
    }

    void traded(long priceTicks) {
        prices.trade(value(priceTicks, 1));
    }

    /** Follows a split or a dividend. */
    void adjustPrices(Adjustment adjustment, long lastTicks) {
        if (prices.last != 0) {
            long close = prices.previousClose == prices.last
                    ? lastTicks
                    : adjustment.price(prices.previousClose / tickQuoteUnits);
            prices.previousClose = Math.max(1, close) * tickQuoteUnits;
            prices.last = lastTicks * tickQuoteUnits;
        }
    }

    /** Sets the last price and the close of the day before after an amendment. 0 keeps a price. */
    void restate(long lastTicks, long closeTicks) {
        if (lastTicks != 0) {
            traded(lastTicks);
        }
        if (closeTicks != 0) {
            prices.previousClose = closeTicks * tickQuoteUnits;
        }
    }

    /** Converts lots to smallest units of the base asset. */
    public long baseUnits(long lots) {
        return lots * lotBaseUnits;
    }

    /** What lots cost at a price, in smallest units of the quote asset times the tick divisor. */
    long value(long priceTicks, long lots) {
        return priceTicks * lots * tickQuoteUnits;
    }

    private @Nullable Step decimalTick(int divisor) {
        try {
            BigDecimal size = quote.step().times(tickQuoteUnits).divide(lot.times(divisor));
            return new Step(size.stripTrailingZeros().scale() < 0 ? size.setScale(0) : size.stripTrailingZeros());
        } catch (ArithmeticException notDecimal) {
            return null;
        }
    }

    /** The data needed to create an instrument. */
    record Listing(int id, String symbol, Asset base, Asset quote, long lotBaseUnits, long tickQuoteUnits) {
        ListedInstrument instrument() {
            return new ListedInstrument(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits);
        }
    }

    Listing listing() {
        return new Listing(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits);
    }

    void transfer(Snapshot snapshot, boolean full) {
        fees = fees.transfer(snapshot);
        feeAsset = snapshot.value("fee asset", feeAsset);
        durations = snapshot.value("durations", durations);
        marginTerms = snapshot.value("margin terms", marginTerms);
        marketPrice = snapshot.number("market price", marketPrice);
        markPrice = snapshot.number("mark price", markPrice);
        closingMark = snapshot.number("closing mark", closingMark);
        matchingPolicy = snapshot.value("matching policy", matchingPolicy);
        bounds = snapshot.value("bounds", bounds);
        phase = snapshot.value("phase", phase);
        delisted = snapshot.flag("delisted", delisted);
        rules = snapshot.value("rules", rules);
        prices.transfer(snapshot);
        if (full) {
            book.transfer(snapshot);
            volume.transfer(snapshot);
        }
        setTicks(snapshot.value("tick divisors", ticks), snapshot.value("tick table", grid));
    }
}
