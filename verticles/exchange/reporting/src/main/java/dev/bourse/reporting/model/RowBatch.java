package dev.bourse.reporting.model;

import dev.bourse.exchange.state.TickHistory;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.CandleBuilder;
import dev.bourse.market.candle.Prices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The rows of consecutive outputs, for one transaction. Not thread-safe. */
public final class RowBatch {
    private static final long MINUTE = 60_000_000;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final int COUNTERPARTY = 5;

    private final StoredState state;
    private final long before;
    private final Rows assets = new Rows(Integer.class, String.class, Integer.class);
    private final Rows instruments =
            new Rows(Integer.class, String.class, Integer.class, Integer.class, Long.class, Long.class, Integer.class);
    private final Rows finerTicks = new Rows(Long.class, Long.class, Integer.class, Integer.class, Integer.class);
    private final Rows firmAccounts = new Rows(Integer.class, Integer.class, String.class, Boolean.class);
    private final Rows executions = new Rows(
            Long.class,
            Long.class,
            Long.class,
            Long.class,
            Integer.class,
            Integer.class,
            Integer.class,
            Boolean.class,
            String.class,
            Long.class,
            Long.class,
            Long.class,
            Long.class);
    private final Rows transfers = new Rows(
            Long.class,
            Long.class,
            Integer.class,
            Integer.class,
            Long.class,
            String.class,
            String.class,
            String.class,
            Long.class,
            Long.class,
            String.class,
            Long.class);
    private final Rows markedOrders = new Rows(Long.class, Long.class, Long.class, Boolean.class);
    private final Rows baseFees = new Rows(Long.class, Long.class, Long.class, Long.class);
    private final Rows depositCosts = new Rows(Long.class, Long.class, Long.class);
    private final Rows adjustedInstruments =
            new Rows(Long.class, Long.class, Long.class, Integer.class, Long.class, Long.class);
    private final Symbols symbols = new Symbols();
    private final Rows amendedTrades = new Rows(
            Long.class,
            Long.class,
            Long.class,
            Long.class,
            Integer.class,
            Integer.class,
            Boolean.class,
            Long.class,
            Long.class,
            Long.class,
            Long.class,
            Long.class,
            Long.class,
            Long.class,
            String.class);
    private final List<ReportedOrder> accepted = new ArrayList<>();
    private final List<ReportedOrder> orders = new ArrayList<>();
    private final Map<AccountAsset, Long> balances = new HashMap<>();
    private final Map<InstrumentMinute, CandleBuilder> candles = new LinkedHashMap<>();
    private final Set<Long> days = new TreeSet<>();
    private Optional<Rows> statedBalances = Optional.empty();
    private Optional<Rows> acceptedRows = Optional.empty();
    private Optional<Rows> orderRows = Optional.empty();
    private int changedOrders;
    private long lastDay = Long.MIN_VALUE;
    private long statedOutput;
    private long output;
    private long time;
    private long checksum;
    private Timelines timelines = Timelines.NONE;

    private record AccountAsset(int account, int asset) {}

    private record InstrumentMinute(int instrument, long minute) {}

    /** @param before number of the last output before this batch */
    RowBatch(StoredState state, long before) {
        this.state = state;
        this.before = before;
        output = before;
    }

    /** The number of the connection over which the batch may be written. */
    public int session() {
        return state.session();
    }

    /** The number of the last output before this batch. */
    public long before() {
        return before;
    }

    /** The number of the last output in this batch. */
    public long output() {
        return output;
    }

    /** The time of the last output. */
    public long time() {
        return time;
    }

    /** The checksum of the last output. */
    public long checksum() {
        return checksum;
    }

    /** The timelines of the exchange up to the last output. */
    public Timelines timelines() {
        return timelines;
    }

    /** The number of changed orders and new executions. */
    public int size() {
        return changedOrders + executions.size() + transfers.size() + firmAccounts.size();
    }

    /** The days of all rows of a complete batch, in days since 1970 UTC. */
    public Set<Long> days() {
        return days;
    }

    /** New assets. */
    public Rows assets() {
        return assets;
    }

    /** New instruments. */
    public Rows instruments() {
        return instruments;
    }

    /** Changes that made the ticks of an instrument finer. */
    public Rows finerTicks() {
        return finerTicks;
    }

    /** Symbols that may have changed. */
    public Symbols symbols() {
        return symbols;
    }

    /** New accounts of firms. */
    public Rows firmAccounts() {
        return firmAccounts;
    }

    /** New executions. */
    public Rows executions() {
        return executions;
    }

    /** New states of deposits and withdrawals. */
    public Rows transfers() {
        return transfers;
    }

    /** New orders that are short sales or liquidations. */
    public Rows markedOrders() {
        return markedOrders;
    }

    /** The costs of new deposits of shares. */
    public Rows depositCosts() {
        return depositCosts;
    }

    /** The fees in the base asset of executions and of their amendments. */
    public Rows baseFees() {
        return baseFees;
    }

    /** New splits and dividends, each with the instrument that it names. */
    public Rows adjustedInstruments() {
        return adjustedInstruments;
    }

    /** New cancellations and corrections of trades. */
    public Rows amendedTrades() {
        return amendedTrades;
    }

    /**
     * The balances of all accounts according to the exchange, if outputs before this batch were missed. The differences
     * to the known balances become transfers.
     */
    public Optional<Rows> statedBalances() {
        return statedBalances;
    }

    /** Orders that were accepted in this batch, with their values at its end. */
    public Rows acceptedOrders() {
        return acceptedRows.orElseThrow();
    }

    /** Other orders that have changed, with their values at the end of the batch. */
    public Rows orders() {
        return orderRows.orElseThrow();
    }

    private Rows copy(List<ReportedOrder> changed) {
        Rows rows = new Rows(
                Long.class,
                Long.class,
                Integer.class,
                Integer.class,
                Boolean.class,
                String.class,
                Long.class,
                Long.class,
                Long.class,
                Long.class,
                Long.class,
                Long.class,
                Boolean.class,
                Long.class,
                String.class,
                Long.class,
                String.class,
                Long.class,
                Long.class);
        rows.reserve(changed.size());
        for (ReportedOrder order : changed) {
            order.write(rows);
            addDay(order.created);
        }
        changed.clear();
        return rows;
    }

    /** Changes of balances. */
    public Rows balances() {
        Rows rows = new Rows(Integer.class, Integer.class, Long.class);
        // Sorted in index order, so that the database finds its pages in the processor's cache.
        balances.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparingInt(AccountAsset::account).thenComparingInt(AccountAsset::asset)))
                .forEach(change -> rows.put(change.getKey().account)
                        .put(change.getKey().asset)
                        .put(change.getValue()));
        return rows;
    }

    /** The trades of each minute. */
    public Rows candles() {
        Rows rows = new Rows(
                Long.class, Integer.class, Long.class, Long.class, Long.class, Long.class, Long.class, Integer.class);
        candles.forEach((of, trades) -> {
            Candle candle = trades.build();
            Prices prices = candle.prices();
            rows.put(of.minute * MINUTE).put(of.instrument);
            rows.put(prices.open()).put(prices.high()).put(prices.low()).put(prices.close());
            rows.put(candle.volume()).put(candle.trades());
        });
        return rows;
    }

    /** The number of the last output that was missed, 0 for none. */
    public long statedOutput() {
        return statedOutput;
    }

    void advance(long toOutput, long toTime) {
        output = toOutput;
        time = toTime;
    }

    /** Ends the batch. Its orders may change again afterwards. */
    void seal(long ofLastOutput, Timelines history) {
        timelines = history;
        checksum = ofLastOutput;
        orderRows = Optional.of(copy(orders));
        acceptedRows = Optional.of(copy(accepted));
    }

    void state(Rows allBalances) {
        statedBalances = Optional.of(allBalances);
        statedOutput = output;
        addDay(time);
    }

    void accept(ReportedOrder order) {
        order.accepted = output;
        order.changed = output;
        accepted.add(order);
        changedOrders++;
    }

    void sellsShort(long orderId) {
        markedOrders.put(orderId).put(time).put(output).put(false);
    }

    void liquidates(long orderId) {
        markedOrders.put(orderId).put(time).put(output).put(true);
    }

    void change(ReportedOrder order) {
        // An order whose last change is in this batch is in one of its lists already.
        if (order.changed <= before) {
            orders.add(order);
            changedOrders++;
        }
        order.changed = output;
    }

    private void addDay(long of) {
        long day = Math.floorDiv(of, DAY);
        if (day != lastDay) {
            lastDay = day;
            days.add(day);
        }
    }

    void own(int account, int asset, long change) {
        balances.merge(new AccountAsset(account, asset), change, Math::addExact);
    }

    void trade(int instrument, long price, long quantity) {
        candles.computeIfAbsent(new InstrumentMinute(instrument, Math.floorDiv(time, MINUTE)), _ -> new CandleBuilder())
                .add(price, quantity);
    }

    void refine(int instrument, TickHistory.Change change, int factor) {
        finerTicks
                .put(change.time())
                .put(change.output())
                .put(instrument)
                .put(change.divisor())
                .put(factor);
        CandleBuilder candle = candles.get(new InstrumentMinute(instrument, Math.floorDiv(change.time(), MINUTE)));
        if (candle != null) {
            candle.set(candle.build().refined(factor));
        }
    }

    /** Begins the row of an execution or transfer. */
    Rows row(Rows table) {
        addDay(time);
        return table.put(time).put(output);
    }

    /** Completes the last execution, which was the first side of a match. */
    void setCounterparty(int account) {
        executions.replaceLast(COUNTERPARTY, account);
    }
}
