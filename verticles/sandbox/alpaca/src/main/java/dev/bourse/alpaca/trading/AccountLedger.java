package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.protocol.AlpacaValues.text;

import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaIds.Kind;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What has changed the money and the shares of an account, as far as the gateway stores it. Not thread-safe. */
final class AccountLedger {
    /** An output can give this many activities. */
    private static final int ROWS = 2;

    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmssSSS", Locale.ROOT).withZone(MarketHours.NEW_YORK);

    private final TradingVenue venue;
    private final Account account;
    /** By asset, in its smallest units. */
    private final Map<Integer, Long> totals = new HashMap<>();

    private final Deque<Movement> movements = new ArrayDeque<>();
    /** By {@link #place}. */
    private final NavigableMap<Long, Activity> activities = new TreeMap<>();

    /** If not, the first event of an asset shows only its total, and not what has moved. */
    private boolean hasAllTotals;

    private long knownSinceMicros;

    /** A change of the total of an asset. */
    record Movement(long sequence, long micros, Asset asset, BigDecimal amount, boolean isTransfer) {}

    /**
     * @param orderId empty unless it belongs to a fill
     * @param details its fields, or empty if an operator has cancelled its trade
     */
    record Activity(
            String type, String orderId, long sequence, int row, long micros, Supplier<Optional<JsonObject>> details) {
        Optional<JsonObject> document() {
            String id = ID_TIME.format(AlpacaValues.instant(micros)) + "::" + new AlpacaIds(Kind.EVENT, sequence, row);
            return details.get().map(JsonObject.of("id", id, "activity_type", type)::mergeIn);
        }
    }

    AccountLedger(TradingVenue venue, Account account) {
        this.venue = venue;
        this.account = account;
        hasAllTotals = account.since() == 0 && account.forgotten(true) == 0;
        knownSinceMicros = hasAllTotals ? 0 : venue.marketMicros();
    }

    static long place(long sequence, long row) {
        return sequence * ROWS + row;
    }

    NavigableMap<Long, Activity> activities() {
        return activities;
    }

    /** Oldest first. */
    List<Movement> movements() {
        return List.copyOf(movements);
    }

    /** The time from which all movements are known. */
    long knownSinceMicros() {
        return knownSinceMicros;
    }

    /** Whether the shares after the last event are known. The gateway forgets balances sooner than orders. */
    boolean knows(ListedInstrument stock) {
        return hasAllTotals || totals.containsKey(stock.base().id());
    }

    /** The account's shares after the last event, or the present ones if those are not known. */
    BigDecimal quantity(ListedInstrument stock) {
        Asset shares = stock.base();
        return shares.step()
                .times(
                        knows(stock)
                                ? totals.getOrDefault(shares.id(), 0L)
                                : account.balance(shares).total());
    }

    /** Takes the present balances, once all events have been applied. */
    void adopt() {
        account.balances().forEach((asset, balance) -> totals.put(asset, balance.total()));
        hasAllTotals = true;
    }

    void apply(BalanceEvent event) {
        for (BalanceEvent.Amounts amounts : event.balances()) {
            Asset asset = amounts.asset();
            long total = amounts.available() + amounts.held();
            Long before = totals.put(asset.id(), total);
            if (before == null && !hasAllTotals) {
                knownSinceMicros = event.timeMicros() + 1;
            } else {
                moved(event, asset, before == null ? 0 : before, total);
            }
        }
    }

    private void moved(BalanceEvent event, Asset asset, long before, long after) {
        if (before == after) {
            return;
        }
        BigDecimal amount = asset.step().times(after - before);
        boolean isTransfer = event.cause() == BalanceEvent.Cause.TRANSFER;
        movements.add(new Movement(event.sequence(), event.timeMicros(), asset, amount, isTransfer));
        boolean isCash = asset.symbol().equals(StockAssets.CURRENCY);
        switch (event.cause()) {
            case TRANSFER, ALLOCATION -> {
                if (isCash) {
                    add(event, 1, isTransfer ? (after > before ? "CSD" : "CSW") : "JNLC", cash(amount));
                } else if (venue.instruments().stream()
                        .anyMatch(
                                each -> StockAssets.isStock(each) && each.base().id() == asset.id())) {
                    add(event, 0, "JNLS", shares(asset.symbol(), amount));
                }
            }
            case SPLIT, FRACTION, DIVIDEND ->
                venue.corporateActions().stream()
                        .filter(action ->
                                action.isApplied(action.terms().kind()) && action.sequence() < event.sequence())
                        .max(Comparator.comparingLong(CorporateAction::sequence))
                        .ifPresent(action -> addAction(event, action, asset, before, after));
            // A fill has its own activity, which also shows what an operator has corrected.
            case ORDER, TRADE_CANCELLED, TRADE_CORRECTED, MARGIN -> {}
        }
    }

    private void addAction(BalanceEvent event, CorporateAction action, Asset asset, long before, long after) {
        ListedInstrument stock = venue.instrument(action.instrument()).orElseThrow();
        if (!StockAssets.isStock(stock)) {
            return;
        }
        JsonObject paid = cash(asset.step().times(after - before)).put("symbol", stock.symbol());
        if (event.cause() == BalanceEvent.Cause.SPLIT) {
            String ratio = action.terms().newShares() + " for " + action.terms().oldShares();
            add(
                    event,
                    0,
                    "SPLIT",
                    shares(stock.symbol(), asset.step().times(-before))
                            .put("description", "Split " + ratio + ", old shares"));
            add(
                    event,
                    1,
                    "SPLIT",
                    shares(stock.symbol(), asset.step().times(after))
                            .put("description", "Split " + ratio + ", new shares"));
        } else if (asset.id() == stock.base().id()) {
            JsonObject removed = shares(stock.symbol(), asset.step().times(after - before));
            add(event, 0, "SPLIT", removed.put("description", "Odd lot, paid in cash"));
        } else if (event.cause() == BalanceEvent.Cause.FRACTION) {
            add(event, 0, "CIL", paid.put("description", "Cash for a fraction of a share"));
        } else {
            BigDecimal ofLot = action.terms().perLot().movePointLeft(asset.decimals());
            BigDecimal ofShare = AccountFigures.ratio(ofLot, stock.lot().size());
            add(event, 0, "DIV", paid.put("qty", text(quantity(stock))).put("per_share_amount", text(ofShare)));
        }
    }

    /** @param cumulative all that the order has traded, with this fill */
    void filled(AccountEvent.Executed original, String orderId, BigDecimal cumulative) {
        ListedInstrument stock = original.order().instrument();
        NewOrder placed = original.order().placed();
        Supplier<Optional<AccountEvent.Executed>> corrected =
                () -> Optional.of(venue.corrected(original)).filter(fill -> fill.quantity() > 0);
        long micros = original.timeMicros();
        add(new Activity(
                "FILL",
                orderId,
                original.sequence(),
                0,
                micros,
                () -> corrected
                        .get()
                        .map(fill -> new JsonObject()
                                .put("transaction_time", AlpacaValues.time(micros))
                                .put("type", fill.remaining() == 0 ? "fill" : "partial_fill")
                                .put("price", text(fill.tick().times(fill.price())))
                                .put("qty", text(stock.lot().times(fill.quantity())))
                                .put("side", placed.isBuy() ? "buy" : placed.sellsShort() ? "sell_short" : "sell")
                                .put("symbol", stock.symbol())
                                .put("leaves_qty", text(stock.lot().times(fill.remaining())))
                                .put("order_id", orderId)
                                .put("cum_qty", text(cumulative))
                                .put("order_status", fill.remaining() == 0 ? "filled" : "partially_filled"))));
        if (original.fee() != 0) {
            add(new Activity(
                    "FEE",
                    orderId,
                    original.sequence(),
                    1,
                    micros,
                    () -> corrected
                            .get()
                            .map(fill -> dated(cash(stock.quote().step().times(-fill.fee())), micros)
                                    .put("symbol", stock.symbol())
                                    .put("description", "Fee for order " + orderId))));
        }
    }

    /** Drops what has happened up to an output. */
    void forget(long forgotten) {
        activities.headMap(place(forgotten + 1, 0)).clear();
        while (!movements.isEmpty() && movements.getFirst().sequence() <= forgotten) {
            knownSinceMicros =
                    Math.max(knownSinceMicros, movements.removeFirst().micros());
        }
    }

    private void add(BalanceEvent event, int row, String type, JsonObject details) {
        Optional<JsonObject> dated = Optional.of(dated(details, event.timeMicros()));
        add(new Activity(type, "", event.sequence(), row, event.timeMicros(), () -> dated));
    }

    private void add(Activity activity) {
        activities.put(place(activity.sequence(), activity.row()), activity);
    }

    private JsonObject dated(JsonObject details, long micros) {
        return details.put(
                        "date",
                        venue.calendar().dateOf(AlpacaValues.instant(micros)).toString())
                .put("created_at", AlpacaValues.time(micros));
    }

    private static JsonObject cash(BigDecimal amount) {
        return JsonObject.of(
                "net_amount", text(amount), "description", "", "status", "executed", "currency", StockAssets.CURRENCY);
    }

    private static JsonObject shares(String symbol, BigDecimal quantity) {
        return cash(BigDecimal.ZERO).put("symbol", symbol).put("qty", text(quantity));
    }
}
