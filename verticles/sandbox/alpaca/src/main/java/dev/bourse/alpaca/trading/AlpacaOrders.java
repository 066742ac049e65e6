package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.protocol.AlpacaValues.text;

import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaIds.Kind;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.trading.AlpacaOrder.Status;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.market.calendar.Interval;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The orders of an account as Alpaca has them. The events of the core's orders flow in, and the updates of the stream
 * flow out. The same events give the same orders, apart from their {@link SentTerms}. Not thread-safe.
 */
final class AlpacaOrders {
    /** The longest client order id of the core. It gets a digest of any other. */
    private static final Pattern CORE_CLIENT_ID = Pattern.compile("[ -~]{1,36}");

    /** The versions of replacements in transit begin here, far above any output number. */
    private static final long PROVISIONAL_VERSIONS = 1L << 48;

    private final MarketHours hours;
    private final AccountLedger ledger;
    private final Consumer<Supplier<JsonObject>> updates;
    private final NavigableMap<Long, AlpacaOrder> all = new TreeMap<>();
    private final NavigableMap<Long, AlpacaOrder> open = new TreeMap<>();
    private final Map<AlpacaIds, AlpacaOrder> byId = new HashMap<>();
    private final Map<String, AlpacaOrder> byClientId = new HashMap<>();
    /** By the core's id of their first order. */
    private final Map<Long, OrderGroup> groups = new HashMap<>();

    private final Queue<AlpacaOrder> ended = new ArrayDeque<>();
    private final List<AlpacaOrder> awaitingOpen = new ArrayList<>();
    private long nextOpenMicros;
    private long serials;
    private long lowestNumber;
    private long sequence;
    private long latestOutput;
    private long micros;
    private int updatesOfOutput;
    private @Nullable SentTerms sent;
    private Consumer<JsonObject> answer = _ -> {};

    /**
     * What a request has said about an order, and the core does not store.
     *
     * @param order the id that the order has at first. For a replace, that of the replaced one
     * @param clientId empty if the request has none
     */
    record SentTerms(AlpacaIds order, String clientId, String timeInForce, boolean extendedHours, BigDecimal notional) {
        static SentTerms of(AlpacaIds order, OrderTicket ticket) {
            return new SentTerms(
                    order, ticket.clientId(), ticket.timeInForce(), ticket.extendedHours(), ticket.notional());
        }

        private void applyTo(AlpacaOrder target) {
            target.clientId = clientId.isEmpty() ? target.clientId : clientId;
            target.timeInForce = timeInForce;
            target.extendedHours = extendedHours;
            target.notional = notional;
        }
    }

    /** @param updates gets the data of each message, which it must create at once or not at all */
    AlpacaOrders(MarketHours hours, AccountLedger ledger, Consumer<Supplier<JsonObject>> updates) {
        this.hours = hours;
        this.ledger = ledger;
        this.updates = updates;
    }

    /** The client order id that the core gets for one of Alpaca's. */
    static String coreClientId(String clientId) {
        return CORE_CLIENT_ID.matcher(clientId).matches()
                        && provisionalId(clientId).isEmpty()
                ? clientId
                : UUID.nameUUIDFromBytes(clientId.getBytes(StandardCharsets.UTF_8))
                        .toString();
    }

    /** The id that an order had in transit, if the core's client order id is one. */
    private static Optional<AlpacaIds> provisionalId(String coreClientId) {
        return AlpacaIds.parse(coreClientId).filter(id -> id.isProvisional() && id.version() == 0);
    }

    /** All orders or only the open ones, by their serial numbers. */
    NavigableMap<Long, AlpacaOrder> orders(boolean onlyOpen) {
        return onlyOpen ? open : all;
    }

    List<AlpacaOrder> working(ListedInstrument stock) {
        return open.values().stream()
                .filter(order ->
                        order.isWorking() && !order.isPendingReplacement() && order.group.stock.id() == stock.id())
                .toList();
    }

    /**
     * The versions of an adopted order are unknown, and so are provisional ones after a restore. The latest stands in.
     */
    Optional<AlpacaOrder> find(AlpacaIds id) {
        Optional<AlpacaOrder> first = Optional.ofNullable(byId.get(new AlpacaIds(id.kind(), id.number(), 0)));
        return Optional.ofNullable(byId.get(id))
                .or(() -> id.version() >= PROVISIONAL_VERSIONS
                        ? first.map(order -> order.group.members.get(id.kind()))
                        : first.filter(order -> order.adopted));
    }

    Optional<AlpacaOrder> ofClient(String clientId) {
        return Optional.ofNullable(byClientId.get(coreClientId(clientId)));
    }

    /**
     * Call it before the event that the request has caused is applied.
     *
     * @param atFirst gets the order as it is at first
     */
    void expect(SentTerms terms, Consumer<JsonObject> atFirst) {
        sent = terms;
        answer = atFirst;
    }

    void expectNothing() {
        sent = null;
    }

    /** Adds a new order with its legs before the exchange has it. The core must get its id as the client order id. */
    AlpacaOrder addInTransit(OrderTicket ticket, boolean closes) {
        OrderGroup group = new OrderGroup(--lowestNumber, ticket.stock(), ticket.orderClass());
        ticket.members().forEach((kind, terms) -> {
            boolean follows = kind != Kind.ORDER && !ticket.orderClass().equals("oco");
            AlpacaOrder member = new AlpacaOrder(
                    group, new AlpacaIds(kind, group.id, 0), ticket.buy() != follows, closes || follows, terms, micros);
            member.inTransit = true;
            member.status = Status.HELD;
            if (member.isMain()) {
                member.status = hours.isOpen() ? Status.PENDING_NEW : Status.ACCEPTED;
                SentTerms.of(member.key, ticket).applyTo(member);
            }
            add(member);
        });
        group.open().forEach(this::publishStatus);
        return group.open().getFirst();
    }

    /** Makes an order {@code pending_replace}, and returns its replacement. */
    AlpacaOrder beginReplace(AlpacaOrder old, AlpacaTerms terms, String clientId) {
        AlpacaOrder next = old.successor(terms, PROVISIONAL_VERSIONS + serials, micros);
        next.inTransit = true;
        next.status = Status.PENDING_NEW;
        next.clientId = clientId.isEmpty() ? next.clientId : clientId;
        add(next);
        old.replacement = next;
        publishStatus(old);
        return next;
    }

    void rejectReplace(AlpacaOrder old, String reason) {
        AlpacaOrder next = Objects.requireNonNull(old.replacement);
        old.replacement = null;
        // The fills stay with the original order.
        next.filled = BigDecimal.ZERO;
        next.value = BigDecimal.ZERO;
        reject(next, reason);
        publish("order_replace_rejected", old, JsonObject::of);
    }

    /** Rejects an order in transit. The legs of a new order end with it. */
    void reject(AlpacaOrder order, String reason) {
        order.rejection = reason;
        change(order, Status.REJECTED);
        cancelInTransit(order.group);
    }

    /** Cancels the orders of a group that the exchange has not received. */
    void cancelInTransit(OrderGroup group) {
        group.open().stream().filter(order -> order.inTransit).forEach(order -> change(order, Status.CANCELED));
    }

    void beginCancel(AlpacaOrder order) {
        order.cancelPending = true;
        publishStatus(order);
    }

    /** Call it when the exchange has processed the cancel, which a fill may have beaten. */
    void endCancel(AlpacaOrder order) {
        order.cancelPending = false;
        if (order.status != Status.CANCELED) {
            publish("order_cancel_rejected", order, JsonObject::of);
        }
    }

    /** The buying power in dollars that orders in transit need, beyond what the exchange already holds. */
    BigDecimal costInTransit() {
        BigDecimal cost = BigDecimal.ZERO;
        for (AlpacaOrder order : open.values()) {
            if (order.replacement != null) {
                cost = cost.add(order.cost(order.replacement.terms)
                        .subtract(order.cost(order.terms))
                        .max(BigDecimal.ZERO));
            } else if (order.inTransit && !order.isPendingReplacement()) {
                cost = cost.add(order.cost(order.terms));
            }
        }
        return cost;
    }

    void apply(AccountEvent event) {
        Order order = event.order();
        advance(event.timeMicros());
        sequence = event.sequence();
        micros = event.timeMicros();
        updatesOfOutput = 0;
        List<AlpacaOrder> members =
                groupOf(order).map(group -> group.openOf(order.id())).orElse(List.of());
        switch (event) {
            case AccountEvent.Accepted _ -> accepted(order, order.placed());
            case AccountEvent.Executed fill -> executed(fill, members);
            case AccountEvent.Cancelled cancel -> cancelled(cancel, members);
            case AccountEvent.Triggered _ -> triggered(members);
            case AccountEvent.Replaced change -> replaced(change, members);
            case AccountEvent.Adjusted action -> adjusted(action, members);
            // Alpaca's stream has no such event. Activities and positions show the corrected trade.
            case AccountEvent.Amended _ -> {}
        }
    }

    /** Adds an open order as it is now, if the event of its beginning is no longer stored. */
    void adopt(Order order) {
        if (groupOf(order).filter(group -> !group.openOf(order.id()).isEmpty()).isPresent()) {
            return;
        }
        micros = order.createdMicros();
        accepted(order, order.terms());
        List<AlpacaOrder> members = groupOf(order).orElseThrow().openOf(order.id());
        if (order.isTriggered()) {
            triggered(members);
        }
        Step lot = order.instrument().lot();
        Step tick = order.tick();
        for (AlpacaOrder member : members) {
            member.adopted = true;
            member.terms = member.terms.withQuantity(lot.times(order.quantity()));
            if (member.status == Status.HELD && !member.group.awaitsEntry(member)) {
                member.terms = member.terms.withPrices(
                        tick.times(order.stopLimitPrice(order.stopPrice())), tick.times(order.stopPrice()));
            }
        }
        AlpacaOrder first =
                members.stream().filter(AlpacaOrder::isOpen).findFirst().orElseThrow();
        first.terms = first.terms.withPrices(tick.times(order.price()), tick.times(order.stopPrice()));
        first.filled = lot.times(order.filled());
        first.value = order.instrument().quote().step().times(order.value());
        first.status = order.filled() > 0 ? Status.PARTIALLY_FILLED : first.status;
    }

    /** Sends the orders that have waited for the market to open, if it has by this time. */
    void advance(long nowMicros) {
        if (nowMicros >= nextOpenMicros) {
            for (AlpacaOrder order : awaitingOpen) {
                if (order.status == Status.ACCEPTED) {
                    micros = nextOpenMicros;
                    change(order, Status.NEW);
                }
            }
            awaitingOpen.clear();
        }
        micros = nowMicros;
    }

    /** Drops the orders that have ended up to an output. One that ends in transit counts as ended at {@code latest}. */
    void forget(long forgotten, long latest) {
        latestOutput = latest;
        while (!ended.isEmpty() && ended.element().endSequence <= forgotten) {
            AlpacaOrder order = ended.remove();
            all.remove(order.serial);
            byId.remove(order.key);
            byClientId.remove(coreClientId(order.clientId), order);
            if (order.group.open().isEmpty() && order.group.members.containsValue(order)) {
                groups.remove(order.group.id);
            }
        }
    }

    private Optional<OrderGroup> groupOf(Order order) {
        long parent = order.placed().parentId();
        return Optional.ofNullable(groups.get(parent == 0 ? order.id() : parent));
    }

    private void accepted(Order order, NewOrder placed) {
        if (placed.parentId() != 0) {
            exitPlaced(order, placed);
            return;
        }
        boolean hasBoth = placed.takeProfitPrice() != 0 && placed.stopLossPrice() != 0;
        String orderClass = placed.isOco() ? "oco" : hasBoth ? "bracket" : placed.isBracket() ? "oto" : "";
        // The exit of an adopted bracket can be known before its entry.
        OrderGroup group = groups.computeIfAbsent(order.id(), id -> new OrderGroup(id, order.instrument(), orderClass));
        provisionalId(order.clientOrderId()).ifPresent(id -> group.number = id.number());
        List<AlpacaOrder> added = new ArrayList<>();
        boolean buy = placed.isBuy();
        boolean closes = buy ? ledger.quantity(order.instrument()).signum() < 0 : !placed.sellsShort();
        Interval session = hours.session(AlpacaValues.instant(micros));
        nextOpenMicros = AlpacaValues.micros(session.start());
        termsOf(placed, order.tick(), group.stock.lot()).forEach((kind, terms) -> {
            boolean follows = kind != Kind.ORDER && !placed.isOco();
            AlpacaOrder member = new AlpacaOrder(
                    group, new AlpacaIds(kind, group.number, 0), buy != follows, closes || follows, terms, micros);
            member.status =
                    kind != Kind.ORDER ? Status.HELD : micros < nextOpenMicros ? Status.ACCEPTED : Status.PENDING_NEW;
            if (!follows) {
                member.timeInForce = timeInForce(placed);
                member.expiresMicros =
                        member.timeInForce.equals("gtc") ? placed.expireTime() : AlpacaValues.micros(session.end());
            }
            if (group.members.putIfAbsent(kind, member) == null) {
                added.add(member);
            }
        });
        AlpacaOrder main = Objects.requireNonNull(group.members.get(Kind.ORDER));
        main.clientId = order.clientOrderId().isEmpty() ? main.clientId : order.clientOrderId();
        main.notional = group.stock.quote().step().times(placed.amount());
        takeSentTerms(main.key, main);
        boolean announced = byId.containsKey(main.key);
        added.forEach(this::add);
        added.stream().filter(_ -> !announced).forEach(this::publishStatus);
        if (main.status == Status.PENDING_NEW) {
            change(main, Status.NEW);
        }
    }

    /** If an earlier exit of the bracket has ended, its legs begin again with new ids. */
    private void exitPlaced(Order exit, NewOrder placed) {
        OrderGroup group = groups.computeIfAbsent(
                placed.parentId(), id -> new OrderGroup(id, exit.instrument(), placed.isOco() ? "bracket" : "oto"));
        group.exitId = exit.id();
        termsOf(placed, exit.tick(), group.stock.lot()).forEach((kind, terms) -> {
            AlpacaOrder leg = group.members.get(kind);
            if (leg == null || !leg.isOpen()) {
                AlpacaIds id = new AlpacaIds(kind, group.number, leg == null ? 0 : sequence);
                leg = new AlpacaOrder(group, id, placed.isBuy(), /* closes= */ true, terms, micros);
                leg.status = Status.HELD;
                add(leg);
            }
            leg.terms = terms;
        });
        change(group.openOf(exit.id()).getFirst(), Status.NEW);
    }

    private void executed(AccountEvent.Executed fill, List<AlpacaOrder> members) {
        if (members.isEmpty()) {
            ledger.filled(
                    fill,
                    AlpacaIds.order(fill.order().id()),
                    fill.order().instrument().lot().times(fill.order().filled()));
            return;
        }
        AlpacaOrder order = members.getFirst();
        ListedInstrument stock = order.group.stock;
        BigDecimal quantity = stock.lot().times(fill.quantity());
        BigDecimal price = fill.tick().times(fill.price());
        BigDecimal position = ledger.quantity(stock);
        order.filled = order.filled.add(quantity);
        order.value = order.value.add(quantity.multiply(price));
        ledger.filled(fill, order.id, order.filled);
        set(order, fill.remaining() == 0 ? Status.FILLED : Status.PARTIALLY_FILLED);
        publish(
                fill.remaining() == 0 ? "fill" : "partial_fill",
                order,
                () -> JsonObject.of("price", text(price), "qty", text(quantity), "position_qty", text(position)));
        for (AlpacaOrder leg : members.subList(1, members.size())) {
            boolean needless = !order.group.awaitsEntry(leg) || !hasOpened(order);
            if (fill.remaining() == 0 && needless) {
                change(leg, Status.CANCELED);
            } else if (!order.group.awaitsEntry(leg)) {
                leg.terms = leg.terms.withQuantity(order.remaining());
            }
        }
    }

    private void cancelled(AccountEvent.Cancelled cancel, List<AlpacaOrder> members) {
        boolean expires = cancel.reason() == CancelReason.END_OF_DAY;
        // The core ends what is left of a market order before it places the exit for its fills.
        boolean exitFollows = cancel.reason() != CancelReason.REQUESTED
                && members.stream()
                        .anyMatch(entry ->
                                entry.filled.signum() > 0 && entry.updatedMicros == micros && hasOpened(entry));
        for (AlpacaOrder member : members) {
            if (!exitFollows || !member.group.awaitsEntry(member)) {
                change(member, expires && member.timeInForce.equals("day") ? Status.EXPIRED : Status.CANCELED);
            }
        }
    }

    /** False for an entry that has only closed a position, and so gets no exit. */
    private boolean hasOpened(AlpacaOrder entry) {
        ListedInstrument stock = entry.group.stock;
        return !ledger.knows(stock) || ledger.quantity(stock).signum() == (entry.buy ? 1 : -1);
    }

    /** The stop leg takes over. A stop alone triggers without an update, as at Alpaca. */
    private void triggered(List<AlpacaOrder> members) {
        if (members.size() == 2 && !members.getLast().group.awaitsEntry(members.getLast())) {
            change(members.getFirst(), Status.CANCELED);
            change(members.getLast(), Status.NEW);
        }
    }

    private void replaced(AccountEvent.Replaced event, List<AlpacaOrder> members) {
        Step tick = event.tick();
        OrderChange change = event.change();
        BigDecimal remaining = event.order().instrument().lot().times(event.remaining());
        BigDecimal stop = tick.times(event.stopPrice());
        for (AlpacaOrder member : members) {
            AlpacaTerms terms = member.terms.withQuantity(remaining.add(member.filled));
            if (member.group.awaitsEntry(member)) {
                member.terms = member.terms.withQuantity(
                        event.order().instrument().lot().times(event.quantity()));
                terms = member.key.kind() == Kind.TAKE_PROFIT
                        ? member.terms.withPrices(tick.times(change.takeProfitPrice()), BigDecimal.ZERO)
                        : member.terms.withPrices(
                                tick.times(change.stopLossLimitPrice()), tick.times(change.stopLossPrice()));
            } else if (event.automatic()) {
                // An exit follows its position, and a trailing stop the market.
                member.terms = terms.trails() ? terms.withPrices(BigDecimal.ZERO, stop) : terms;
                continue;
            } else if (member.equals(members.getFirst())) {
                terms = terms.withPrices(tick.times(event.price()), stop)
                        .withTrail(tick.times(change.trailingDistance()), BigDecimal.valueOf(change.trailingBps(), 2));
            } else if (stop.signum() != 0) {
                terms = terms.withPrices(terms.limit().add(stop).subtract(terms.stop()), stop);
            }
            replace(member, terms, event);
        }
    }

    private void adjusted(AccountEvent.Adjusted event, List<AlpacaOrder> members) {
        Step lot = event.order().instrument().lot();
        Map<Kind, AlpacaTerms> adjusted = termsOf(event.terms(), event.tick(), lot);
        for (AlpacaOrder member : members) {
            AlpacaTerms terms = adjusted.getOrDefault(member.key.kind(), member.terms);
            if (!member.group.awaitsEntry(member)) {
                BigDecimal stop = event.tick().times(event.stopPrice());
                terms = terms.withPrices(BigDecimal.ZERO, stop);
            }
            AlpacaOrder present = replace(member, terms, event);
            if (present.filled.signum() > 0) {
                present.filled = terms.quantity().subtract(lot.times(event.remaining()));
            }
        }
    }

    private AlpacaOrder replace(AlpacaOrder old, AlpacaTerms terms, AccountEvent cause) {
        if (terms.equals(old.terms)) {
            return old;
        }
        AlpacaOrder announced = sent != null && sent.order().equals(old.key) ? old.replacement : null;
        AlpacaOrder next = old.successor(terms, announced == null ? cause.sequence() : announced.key.version(), micros);
        old.group.members.put(old.key.kind(), next);
        takeSentTerms(old.key, next);
        add(next);
        old.replacedBy = next.id;
        change(old, Status.REPLACED);
        if (announced != null) {
            old.replacement = null;
            publish(next.status == Status.HELD ? "held" : "new", next, JsonObject::of);
        }
        return next;
    }

    private void takeSentTerms(AlpacaIds id, AlpacaOrder order) {
        SentTerms terms = sent;
        if (terms != null && terms.order().equals(id)) {
            sent = null;
            terms.applyTo(order);
            answer.accept(order.nested());
        }
    }

    private void add(AlpacaOrder order) {
        AlpacaOrder announced = byId.get(order.key);
        if (announced != null && announced.inTransit) {
            order.serial = announced.serial;
            order.createdMicros = announced.createdMicros;
            order.clientId = announced.clientId;
        } else {
            order.serial = ++serials;
        }
        lowestNumber = Math.min(lowestNumber, order.key.number());
        if (!order.isPendingReplacement()) {
            order.group.members.put(order.key.kind(), order);
        }
        all.put(order.serial, order);
        open.put(order.serial, order);
        byId.put(order.key, order);
        byClientId.put(coreClientId(order.clientId), order);
        if (order.status == Status.ACCEPTED && !order.inTransit) {
            // Otherwise, a night of orders that are cancelled again would fill it.
            awaitingOpen.removeIf(waiting -> !waiting.isOpen());
            awaitingOpen.add(order);
        }
    }

    private void change(AlpacaOrder order, Status status) {
        set(order, status);
        publish(status.wireName(), order, JsonObject::of);
    }

    private void publishStatus(AlpacaOrder order) {
        order.updatedMicros = micros;
        publish(order.shownStatus(), order, JsonObject::of);
    }

    private void set(AlpacaOrder order, Status status) {
        order.status = status;
        order.updatedMicros = micros;
        if (!order.isOpen()) {
            order.endSequence = order.inTransit ? latestOutput : sequence;
            open.remove(order.serial);
            ended.add(order);
        }
    }

    private void publish(String event, AlpacaOrder order, Supplier<JsonObject> details) {
        AlpacaIds id = new AlpacaIds(Kind.EVENT, sequence, updatesOfOutput++);
        updates.accept(() -> details.get()
                .put("event", event)
                .put("execution_id", id.toString())
                .put("at", AlpacaValues.time(micros))
                .put("timestamp", AlpacaValues.time(micros))
                .put("order", order.nested()));
    }

    /** The terms of each order that Alpaca has for one of the core. */
    private static Map<Kind, AlpacaTerms> termsOf(NewOrder order, Step tick, Step lot) {
        Map<Kind, AlpacaTerms> terms = new EnumMap<>(Kind.class);
        BigDecimal quantity = lot.times(order.quantity());
        Kind ofExit = order.type() == OrderType.LIMIT ? Kind.TAKE_PROFIT : Kind.STOP_LOSS;
        // The price of a stop order is only the highest that it may pay.
        boolean hasLimit = order.type() == OrderType.LIMIT || order.type() == OrderType.STOP_LIMIT;
        terms.put(
                order.parentId() == 0 ? Kind.ORDER : ofExit,
                AlpacaTerms.of(quantity, tick.times(hasLimit ? order.price() : 0), tick.times(order.stopPrice()))
                        .withTrail(tick.times(order.trailingDistance()), BigDecimal.valueOf(order.trailingBps(), 2)));
        if (order.takeProfitPrice() != 0) {
            terms.put(Kind.TAKE_PROFIT, AlpacaTerms.of(quantity, tick.times(order.takeProfitPrice()), BigDecimal.ZERO));
        }
        long stop = order.isOco() ? order.ocoStopPrice() : order.stopLossPrice();
        if (stop != 0) {
            long limit = order.isOco() ? order.ocoLimitPrice() : order.stopLossLimitPrice();
            terms.put(Kind.STOP_LOSS, AlpacaTerms.of(quantity, tick.times(limit), tick.times(stop)));
        }
        return terms;
    }

    private static String timeInForce(NewOrder order) {
        return switch (order.timeInForce()) {
            case GTC, GTD -> "gtc";
            // A market order of the core is always immediate-or-cancel, and so is a stop that says nothing else.
            case IOC -> order.type() == OrderType.MARKET ? "day" : order.type() == OrderType.LIMIT ? "ioc" : "gtc";
            case FOK, FOK_BUDGET -> "fok";
            case OPG -> "opg";
            case CLS -> "cls";
            default -> "day";
        };
    }
}
