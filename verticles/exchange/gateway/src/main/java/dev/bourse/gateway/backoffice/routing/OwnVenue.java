package dev.bourse.gateway.backoffice.routing;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.session.Messages;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import dev.bourse.gateway.backoffice.routing.venue.RouteRequest;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.EventRing;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.OrderKeys;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.latency.SmoothedLatency;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Bourse as a venue. Child orders are ordinary orders of the account, so the core checks funds and limits. */
final class OwnVenue implements VenueConnector {
    private static final Set<RejectReason> PASSING = EnumSet.of(
            RejectReason.PHASE_REFUSES_ORDERS,
            RejectReason.PHASE_REFUSES_ORDER_TYPE,
            RejectReason.ORDER_RATE,
            RejectReason.FIRM_ORDER_RATE,
            RejectReason.CLIENT_ID_RATE,
            RejectReason.OFF_TICK,
            RejectReason.TICKS_CHANGED,
            // A quantity that is too small for a slice is added to the next slice.
            RejectReason.MIN_ORDER_VALUE,
            RejectReason.KEY_PRICE_COLLAR,
            RejectReason.PRICE_COLLAR);

    private final Commands commands = new Commands();
    private final SmoothedLatency roundTrip = new SmoothedLatency();
    private final Supplier<ReadModel> model;
    private final Function<byte[], Future<CommittedAnswer>> exchange;
    /** The latest time at which the model was confirmed to be up to date. */
    private final RecentFetch<Long> confirmed;

    /** @param exchange executes a command, and completes once the model has all outputs up to its last one */
    OwnVenue(Supplier<ReadModel> model, Function<byte[], Future<CommittedAnswer>> exchange, Clock clock) {
        this.model = model;
        this.exchange = exchange;
        confirmed = new RecentFetch<>(clock, () -> {
            long sent = clock.micros();
            long began = clock.monotonicNanos();
            return exchange.apply(commands.tick()).map(answer -> {
                roundTrip.record((clock.monotonicNanos() - began) / 1_000);
                return sent;
            });
        });
    }

    ReadModel model() {
        return model.get();
    }

    /** The displayed orders of an instrument. */
    Future<VenueQuotes> quotes(String symbol) {
        return confirmed
                .get()
                .map(time -> quotes(model().listed(symbol), time))
                .otherwise(silent -> VenueQuotes.unavailable(VenueQuotes.BOURSE, feeBps(model().listed(symbol))));
    }

    private VenueQuotes quotes(ListedInstrument instrument, long time) {
        return new VenueQuotes(
                VenueQuotes.BOURSE,
                instrument.phase() == Phase.CONTINUOUS ? VenueQuotes.Access.LIVE : VenueQuotes.Access.CLOSED,
                time,
                roundTrip.micros().orElseThrow(),
                feeBps(instrument),
                side(instrument, true),
                side(instrument, false));
    }

    /** Venues are compared in whole basis points. */
    private static int feeBps(ListedInstrument instrument) {
        return Math.ceilDiv(instrument.fees().takerPpm(), FeeSchedule.PPM_PER_BPS);
    }

    private static List<VenueQuotes.Quote> side(ListedInstrument instrument, boolean bids) {
        MarketBook book = instrument.book();
        return IntStream.range(0, Math.min(VenueQuotes.DEPTH, book.levelCount(bids)))
                .mapToObj(at -> new VenueQuotes.Quote(
                        instrument.tick().times(book.price(bids, at)),
                        instrument.lot().times(book.displayed(bids, at))))
                .toList();
    }

    @Override
    public Future<ChildResult> place(Ticket ticket) {
        ParentInstruction parent = ticket.parent();
        ListedInstrument instrument = model().listed(parent.symbol());
        TimeInForce timeInForce = parent.mode() == RouteRequest.Mode.RESTING ? TimeInForce.GTD : TimeInForce.IOC;
        // The tick size may have grown since the parent was placed.
        long limit = instrument.tick().count("price", ticket.child().price());
        NewOrder order = NewOrder.of(instrument.id())
                .clientOrderId(ticket.clientOrderId())
                .side(parent.buy() ? Side.BUY : Side.SELL)
                .timeInForce(timeInForce)
                .price(
                        parent.buy()
                                ? instrument.grid().floor(limit)
                                : instrument.grid().ceil(limit))
                .quantity(instrument.lot().count("quantity", ticket.child().quantity()))
                .set(OrderField.EXPIRE_TIME, ticket.slice().deadline())
                .build();
        ParentInstruction.Owner owner = parent.owner();
        OrderKey key = OrderKeys.of(owner.limits(), owner.credential(), instrument);
        return exchange.apply(key.limit(instrument.withDivisor(commands.place(owner.account(), order))))
                .map(answer -> find(ticket)
                        .map(found -> result(ticket, found))
                        .or(() -> CommandOutcome.of(answer, 0).rejection().map(OwnVenue::rejected))
                        .orElse(ChildResult.of(ChildResult.Status.UNKNOWN)));
    }

    @Override
    public Future<ChildResult> follow(Ticket ticket, long now) {
        boolean over = now >= ticket.slice().deadline();
        Order order = find(ticket).orElse(null);
        if (order == null) {
            return over ? afterDeadline(ticket) : Future.succeededFuture(ChildResult.of(ChildResult.Status.WORKING));
        }
        if (order.status() == Order.Status.NEW && (over || ticket.slice().withdrawn())) {
            return exchange.apply(commands.cancel(order.account(), new OrderReference(order.id(), "")))
                    .map(answer -> result(ticket, order));
        }
        return Future.succeededFuture(result(ticket, order));
    }

    /**
     * Only the exchange's own clock proves that an order can no longer arrive. A book hash is requested because its
     * output carries that time, while a tick has no output.
     */
    private Future<ChildResult> afterDeadline(Ticket ticket) {
        int instrument = model().listed(ticket.parent().symbol()).id();
        return exchange.apply(commands.hashBook(instrument)).map(answer -> {
            long time = Messages.timeOfOutput(new UnsafeBuffer(answer.messages()), 0);
            return find(ticket)
                    .map(found -> result(ticket, found))
                    .orElseGet(() -> ChildResult.of(absent(ticket, time)));
        });
    }

    private ChildResult.Status absent(Ticket ticket, long exchangeTime) {
        if (exchangeTime < ticket.slice().deadline()) {
            return ChildResult.Status.WORKING;
        }
        return account(ticket).forgotten() <= ticket.slice().sequence()
                ? ChildResult.Status.MISSED
                : ChildResult.Status.UNKNOWN;
    }

    /** The events can still have an order that the model has deleted. */
    private Optional<Order> find(Ticket ticket) {
        Account account = account(ticket);
        EventRing<AccountEvent> events = account.events();
        return account.orderOfClient(ticket.clientOrderId())
                .or(() -> IntStream.range(events.firstAfter(ticket.slice().sequence()), events.size())
                        .mapToObj(at -> events.get(at).order())
                        .filter(order -> order.clientOrderId().equals(ticket.clientOrderId()))
                        .findFirst());
    }

    private Account account(Ticket ticket) {
        return model().account(ticket.parent().owner().account()).orElseThrow();
    }

    private ChildResult result(Ticket ticket, Order order) {
        ListedInstrument instrument = order.instrument();
        Step money = instrument.quote().step();
        BigDecimal quantity = instrument.lot().times(filled(ticket, order));
        // If the model lacks earlier executions, the order was resting, so they are valued at its limit.
        BigDecimal value = order.isTradingKnown()
                ? money.times(order.value())
                : instrument.lot().times(order.filled()).multiply(order.tick().times(order.price()));
        // Venues are compared in money, so a fee in the base asset counts at the price of the order's trades.
        long fee = order.baseFee() == 0
                ? order.fee()
                : Money.share(order.value(), order.baseFee(), instrument.baseUnits(order.filled()));
        return new ChildResult(
                order.status() == Order.Status.NEW ? ChildResult.Status.WORKING : ChildResult.Status.DONE,
                new FillTotals(quantity, value, money.times(fee)),
                String.valueOf(order.id()),
                "");
    }

    /**
     * A split restates a resting child order and ends its parent. The parent still counts in old shares, so the filled
     * quantity is converted back.
     */
    private long filled(Ticket ticket, Order order) {
        ListedInstrument instrument = order.instrument();
        if (!model().actions().outdates(ticket.slice().sequence(), instrument, /* buy= */ false)) {
            return order.filled();
        }
        long placed = instrument.lot().count("quantity", ticket.child().quantity());
        return BigInteger.valueOf(order.filled())
                .multiply(BigInteger.valueOf(placed))
                .divide(BigInteger.valueOf(order.quantity()))
                .longValueExact();
    }

    private static ChildResult rejected(RejectReason reason) {
        if (reason == RejectReason.INVALID_EXPIRE_TIME) {
            return ChildResult.of(ChildResult.Status.MISSED);
        }
        return new ChildResult(
                PASSING.contains(reason) ? ChildResult.Status.DEFERRED : ChildResult.Status.REJECTED,
                FillTotals.NONE,
                "",
                Rejections.problem(reason).code().wireName());
    }
}
