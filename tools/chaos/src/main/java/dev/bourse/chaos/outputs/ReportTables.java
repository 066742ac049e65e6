package dev.bourse.chaos.outputs;

import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.reporting.model.ReportedOrder;
import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.Rows;
import dev.bourse.reporting.model.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of the report tables and of the effects of the writer's SQL. A row is a list of values in the order of its
 * table's columns, and is never changed in place.
 */
final class ReportTables {
    private static final long MINUTE = 60_000_000;
    private static final List<String> ORDER = List.of(
            "created id account instrument buy type price quantity filled value bid ask resting ended reason stop"
                    .concat(" validity accepted changed")
                    .split(" "));
    private static final List<String> EXECUTION =
            List.of("time output match order account counterparty instrument buy liquidity price quantity value fee"
                    .split(" "));
    private static final List<String> TRANSFER =
            List.of("time output account asset amount kind reference state".split(" "));
    private static final List<String> INSTRUMENT = List.of("id symbol base quote lot".split(" "));
    private static final List<String> CANDLE =
            List.of("time instrument open high low close quantity trades".split(" "));

    private final Map<Long, TableRow> instruments = new TreeMap<>();
    private final Map<Long, TableRow> orders = new TreeMap<>();
    private final List<TableRow> executions = new ArrayList<>();
    private final List<TableRow> transfers = new ArrayList<>();
    private final Map<String, Long> balances = new TreeMap<>();
    private final Map<String, TableRow> candles = new TreeMap<>();
    private Position position = new Position(0, 0, 0, Timelines.NONE);

    private record Position(long output, long time, long checksum, Timelines timelines) {}

    private record TableRow(List<String> columns, List<Object> values) {
        Object get(String column) {
            return values.get(columns.indexOf(column));
        }

        long number(String column) {
            return ((Number) get(column)).longValue();
        }

        int integer(String column) {
            return (int) number(column);
        }

        boolean is(String column) {
            return (Boolean) get(column);
        }

        TableRow with(String column, Object value) {
            List<Object> changed = new ArrayList<>(values);
            changed.set(columns.indexOf(column), value);
            return new TableRow(columns, changed);
        }

        @Override
        public String toString() {
            return values.toString();
        }
    }

    long output() {
        return position.output();
    }

    Timelines timelines() {
        return position.timelines();
    }

    ReportTables copy() {
        ReportTables copy = new ReportTables();
        copy.instruments.putAll(instruments);
        copy.orders.putAll(orders);
        copy.executions.addAll(executions);
        copy.transfers.addAll(transfers);
        copy.balances.putAll(balances);
        copy.candles.putAll(candles);
        copy.position = position;
        return copy;
    }

    /** All rows as text. */
    List<String> lines() {
        // After a rewind, the last output that has changed an order is only an upper bound.
        List<TableRow> exact =
                orders.values().stream().map(row -> row.with("changed", 0L)).toList();
        return Stream.of(instruments.values(), exact, executions, transfers, candles.values(), balances.entrySet())
                .<Object>flatMap(table -> table.stream())
                .map(String::valueOf)
                .toList();
    }

    StoredState load(int session) {
        return new StoredState(
                session,
                position.output(),
                position.time(),
                position.checksum(),
                position.timelines(),
                List.of(),
                instruments.values().stream()
                        .map(row -> new StoredState.StoredInstrument(
                                row.integer("id"), row.integer("base"), row.integer("quote"), row.number("lot")))
                        .toList(),
                orders.values().stream()
                        .filter(row -> row.number("ended") == 0)
                        .map(ReportTables::order)
                        .toList());
    }

    /** Returns false, and changes nothing, unless the tables end with the batch before this one. */
    boolean write(RowBatch batch) {
        if (batch.before() != position.output()) {
            return false;
        }
        if (batch.statedBalances().isPresent()) {
            throw new AssertionError("the reports have a gap after output " + batch.before());
        }
        position = new Position(batch.output(), batch.time(), batch.checksum(), batch.timelines());
        rows(batch.instruments(), INSTRUMENT).forEach(row -> instruments.putIfAbsent(row.number("id"), row));
        for (TableRow row : rows(batch.acceptedOrders(), ORDER)) {
            if (orders.put(row.number("id"), row) != null) {
                throw new AssertionError("the reports get order " + row.number("id") + " twice");
            }
        }
        rows(batch.orders(), ORDER).forEach(row -> orders.put(row.number("id"), row));
        executions.addAll(rows(batch.executions(), EXECUTION));
        transfers.addAll(rows(batch.transfers(), TRANSFER));
        rows(batch.balances(), List.of("account", "asset", "amount"))
                .forEach(row -> own(row.number("account"), row.number("asset"), row.number("amount")));
        rows(batch.candles(), CANDLE).forEach(this::merge);
        return true;
    }

    /** Returns false, and changes nothing, unless the tables end where the rewind expects. */
    boolean rewind(Rewind rewind) {
        if (rewind.stored().output() != position.output()) {
            return false;
        }
        ExchangeState state = rewind.state();
        long kept = state.number();
        position = new Position(kept, state.time(), 0, state.timelines());
        orders.values().removeIf(row -> row.number("accepted") > kept);
        for (TableRow taken :
                executions.stream().filter(row -> row.number("output") > kept).toList()) {
            orders.computeIfPresent(
                    taken.number("order"), (id, row) -> row.with("value", row.number("value") - taken.number("value")));
        }
        orders.replaceAll((id, row) -> row.number("changed") > kept
                ? row.with("ended", 0L).with("reason", "").with("changed", kept)
                : row);
        Rewind.Kept open = rewind.kept();
        for (TableRow stated : rows(open.orders(), List.of("id", "price", "quantity", "filled", "resting", "stop"))) {
            orders.computeIfPresent(
                    stated.number("id"), (id, row) -> row.number("changed") == kept ? restate(row, stated) : row);
        }
        instruments
                .keySet()
                .retainAll(rows(open.instruments(), INSTRUMENT).stream()
                        .map(row -> row.number("id"))
                        .toList());
        executions.removeIf(row -> row.number("output") > kept);
        transfers.removeIf(row -> row.number("output") > kept);
        sumAgain();
        return true;
    }

    private static TableRow restate(TableRow order, TableRow stated) {
        TableRow row = order;
        for (String column : stated.columns()) {
            row = column.equals("stop") && stated.number(column) == 0 ? row : row.with(column, stated.get(column));
        }
        return row;
    }

    private void sumAgain() {
        balances.clear();
        candles.clear();
        transfers.stream()
                .filter(row -> row.get("state").equals("paid"))
                .forEach(row -> own(row.number("account"), row.number("asset"), row.number("amount")));
        for (TableRow row : executions) {
            TableRow instrument = Objects.requireNonNull(instruments.get(row.number("instrument")));
            long sign = row.is("buy") ? 1 : -1;
            own(
                    row.number("account"),
                    instrument.number("base"),
                    sign * row.number("quantity") * instrument.number("lot"));
            own(row.number("account"), instrument.number("quote"), -sign * row.number("value") - row.number("fee"));
            own(0, instrument.number("quote"), row.number("fee"));
            if (row.get("liquidity").equals("maker") || (row.get("liquidity").equals("auction") && sign < 0)) {
                Object price = row.get("price");
                long minute = row.number("time") / MINUTE * MINUTE;
                merge(new TableRow(
                        CANDLE,
                        List.of(minute, row.get("instrument"), price, price, price, price, row.get("quantity"), 1)));
            }
        }
    }

    private void own(long account, long asset, long change) {
        balances.compute("account " + account + " in asset " + asset, (key, before) -> {
            long sum = change + (before == null ? 0 : before);
            return sum == 0 ? null : sum;
        });
    }

    private void merge(TableRow candle) {
        candles.merge(
                candle.get("time") + " " + candle.get("instrument"),
                candle,
                (old, added) -> old.with("high", Math.max(old.number("high"), added.number("high")))
                        .with("low", Math.min(old.number("low"), added.number("low")))
                        .with("close", added.get("close"))
                        .with("quantity", old.number("quantity") + added.number("quantity"))
                        .with("trades", old.integer("trades") + added.integer("trades")));
    }

    private static ReportedOrder order(TableRow row) {
        ReportedOrder order = new ReportedOrder(
                row.number("created"),
                row.number("id"),
                row.integer("account"),
                row.integer("instrument"),
                row.is("buy"));
        order.type = (String) row.get("type");
        order.price = row.number("price");
        order.quantity = row.number("quantity");
        order.filled = row.number("filled");
        order.value = row.number("value");
        order.bid = row.number("bid");
        order.ask = row.number("ask");
        order.resting = row.is("resting");
        order.stopPrice = row.number("stop");
        order.timeInForce = (String) row.get("validity");
        order.accepted = row.number("accepted");
        order.changed = row.number("changed");
        return order;
    }

    private static List<TableRow> rows(Rows rows, List<String> columns) {
        return IntStream.range(0, rows.size())
                .mapToObj(row -> new TableRow(
                        columns,
                        IntStream.range(0, rows.width())
                                .mapToObj(column -> rows.get(row, column))
                                .toList()))
                .toList();
    }
}
