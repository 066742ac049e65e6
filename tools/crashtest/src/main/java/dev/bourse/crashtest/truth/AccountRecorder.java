package dev.bourse.crashtest.truth;

import static dev.bourse.crashtest.truth.AccountHistory.text;

import dev.bourse.crashtest.truth.AccountHistory.Encounter;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.sandbox.market.HouseFaults;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;

/** Writes the history of one account from the core's outputs, which no fault can touch. Not thread-safe. */
public final class AccountRecorder {
    /** Every output has the number of its command at this place. */
    private static final int COMMAND_NUMBER =
            MessageHeaderDecoder.ENCODED_LENGTH + ExecutedDecoder.commandNumberEncodingOffset();

    /** Only the model's events are needed here, so it retains little history. */
    private static final ReadModel.Bounds SHORT_MEMORY = new ReadModel.Bounds(1_000, 1_000);

    private final int account;
    private final LongSupplier wallMicros;
    private final LongFunction<Map<String, String>> dialectIds;
    private final ReadModel model = new ReadModel(SHORT_MEMORY, this::onEvent);
    private final Map<String, TrackedPosition> trackedPositions = new TreeMap<>();
    private final Map<Long, TrueOrder> orders = new LinkedHashMap<>();
    private final List<Moment> moments = new ArrayList<>(List.of(new Moment(0, List.of(), List.of())));
    private final Map<String, BigDecimal> highestLosses = new HashMap<>();
    private final List<TrueEvent> events = new ArrayList<>();
    private long command;
    private long lastOwnMatch = -1;
    private long changedMicros;
    private boolean changed;

    private static final class TrackedPosition {
        final ListedInstrument instrument;
        final Map<String, TrueOrder> openOrders = new LinkedHashMap<>();
        BigDecimal position = BigDecimal.ZERO;
        BigDecimal paid = BigDecimal.ZERO;

        TrackedPosition(ListedInstrument instrument) {
            this.instrument = instrument;
        }

        void add(AccountEvent.Executed fill) {
            int sign = fill.order().side() == Side.BUY ? 1 : -1;
            position = position.add(instrument.lot().times(sign * fill.quantity()));
            if (fill.baseFee() != 0) {
                position = position.subtract(instrument.base().step().times(fill.baseFee()));
            }
            paid = paid.add(instrument.quote().step().times(sign * fill.value() + fill.fee()));
        }

        /** A person's trade counts only as far as it closes the program's position. */
        void close(AccountEvent.Executed fill) {
            BigDecimal direction = BigDecimal.valueOf(fill.order().side() == Side.BUY ? 1 : -1);
            BigDecimal closed = instrument
                    .lot()
                    .times(fill.quantity())
                    .min(position.multiply(direction).negate())
                    .max(BigDecimal.ZERO)
                    .multiply(direction);
            position = position.add(closed);
            paid = paid.add(closed.multiply(fill.tick().times(fill.price())));
        }

        Exposure exposure() {
            BigDecimal value = position.multiply(instrument.tick().times(instrument.lastPrice()));
            return new Exposure(
                    instrument.symbol(),
                    instrument.quote().symbol(),
                    position,
                    List.copyOf(openOrders.values()),
                    paid.subtract(value),
                    value.abs()
                                    .compareTo(instrument
                                            .quote()
                                            .step()
                                            .times(instrument.bounds().minOrderValue()))
                            < 0);
        }
    }

    /** @param dialectIds gives the ids of an order by the name of the dialect */
    public AccountRecorder(int account, LongSupplier wallMicros, LongFunction<Map<String, String>> dialectIds) {
        this.account = account;
        this.wallMicros = wallMicros;
        this.dialectIds = dialectIds;
    }

    /** Takes each output, from the first one on. */
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        long next = buffer.getLong(offset + COMMAND_NUMBER, ByteOrder.LITTLE_ENDIAN);
        if (next != command) {
            endCommand();
            command = next;
        }
        model.onOutput(buffer, offset, length);
    }

    /** The history up to now. Call it between two commands. */
    public AccountHistory history() {
        endCommand();
        List<Moment> untilNow = new ArrayList<>(moments);
        untilNow.add(new Moment(wallMicros.getAsLong(), List.of(), exposures()));
        Set<String> symbols = model.instruments().stream()
                .map(ListedInstrument::symbol)
                .collect(Collectors.toCollection(TreeSet::new));
        return new AccountHistory(
                symbols,
                untilNow,
                orders.values().stream().filter(TrueOrder::own).toList());
    }

    private void onEvent(AccountEvent event) {
        Order order = event.order();
        String symbol = order.instrument().symbol();
        boolean ofAccount = order.account() == account;
        if (!changed
                && (ofAccount || (event instanceof AccountEvent.Executed && trackedPositions.containsKey(symbol)))) {
            changed = true;
            changedMicros = wallMicros.getAsLong();
        }
        if (ofAccount) {
            apply(event, trackedPositions.computeIfAbsent(symbol, _ -> new TrackedPosition(order.instrument())));
        }
    }

    private void apply(AccountEvent event, TrackedPosition tracked) {
        TrueOrder order = trueOrder(event.order());
        orders.put(event.order().id(), order);
        if (order.own() && order.open()) {
            tracked.openOrders.put(order.id(), order);
        } else {
            tracked.openOrders.remove(order.id());
        }
        events.add(new TrueEvent(order, order.own() ? encounter(event) : Encounter.NONE, describe(event)));
        if (event instanceof AccountEvent.Executed fill) {
            if (order.own()) {
                tracked.add(fill);
                lastOwnMatch = fill.match();
            } else {
                tracked.close(fill);
            }
        }
    }

    private Encounter encounter(AccountEvent event) {
        return switch (event) {
            case AccountEvent.Executed fill when fill.match() == lastOwnMatch -> Encounter.SELF_TRADE;
            case AccountEvent.Cancelled cancel when cancel.reason() == CancelReason.SELF_TRADE -> Encounter.PREVENTED;
            default -> Encounter.NONE;
        };
    }

    private TrueOrder trueOrder(Order order) {
        TrueOrder before = orders.get(order.id());
        TrueType unlessStop = order.price() == 0 && order.stopPrice() == 0 ? TrueType.MARKET : TrueType.LIMIT;
        return new TrueOrder(
                before == null ? changedMicros : before.micros(),
                Long.toString(order.id()),
                dialectIds.apply(order.id()),
                order.clientOrderId(),
                order.instrument().symbol(),
                wireName(order.side()),
                terms(order),
                order.stopPrice() == 0 || order.stopPrice() == order.terms().activationPrice()
                        ? unlessStop
                        : TrueType.STOP,
                // An order for an amount of money has no quantity until it trades.
                order.instrument().lot().times(Math.max(order.quantity(), order.filled())),
                order.instrument().lot().times(order.filled()),
                order.status() == Order.Status.NEW,
                !order.clientOrderId().startsWith(HouseFaults.PERSON));
    }

    /** The account is recorded only between commands. During a command, even a market order would count as open. */
    private void endCommand() {
        if (changed) {
            List<Exposure> exposures = exposures();
            if (raiseHighestLosses(exposures) || !events.isEmpty()) {
                moments.add(new Moment(changedMicros, List.copyOf(events), exposures));
            }
            events.clear();
            changed = false;
        }
    }

    /** Returns whether the loss in an instrument or in a currency is higher than ever. */
    private boolean raiseHighestLosses(List<Exposure> exposures) {
        Map<String, BigDecimal> losses = new HashMap<>();
        for (Exposure exposure : exposures) {
            losses.put(exposure.symbol(), exposure.loss());
            losses.merge("all in " + exposure.currency(), exposure.loss(), BigDecimal::add);
        }
        losses.entrySet()
                .removeIf(loss ->
                        loss.getValue().compareTo(highestLosses.getOrDefault(loss.getKey(), BigDecimal.ZERO)) <= 0);
        highestLosses.putAll(losses);
        return !losses.isEmpty();
    }

    private List<Exposure> exposures() {
        return trackedPositions.values().stream().map(TrackedPosition::exposure).toList();
    }

    private static String describe(AccountEvent event) {
        Order order = event.order();
        return switch (event) {
            case AccountEvent.Accepted _ -> "accepted: " + terms(order);
            case AccountEvent.Executed fill ->
                (fill.remaining() == 0 ? "filled: " : "partially filled: ")
                        + text(order.instrument().lot().times(fill.quantity())) + " at "
                        + text(fill.tick().times(fill.price()));
            case AccountEvent.Cancelled cancel -> "cancelled: " + wireName(cancel.reason());
            case AccountEvent.Replaced _, AccountEvent.Adjusted _ -> "changed: " + terms(order);
            case AccountEvent.Triggered _ -> "triggered";
            case AccountEvent.Amended _ -> "had a trade amended";
        };
    }

    private static String terms(Order order) {
        return wireName(order.side()) + " " + text(order.instrument().lot().times(order.quantity())) + " "
                + order.instrument().symbol()
                + (order.price() == 0 ? "" : " at " + text(order.tick().times(order.price())))
                + (order.stopPrice() == 0
                        ? ""
                        : " with stop price " + text(order.tick().times(order.stopPrice())));
    }

    private static String wireName(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
