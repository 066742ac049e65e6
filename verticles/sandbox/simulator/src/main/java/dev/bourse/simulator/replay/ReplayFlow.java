package dev.bourse.simulator.replay;

import static dev.bourse.exchange.matching.OrderRequest.MAX_QUANTITY;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.replay.BookEvent;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.replay.PlayedOrder.Part;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Plays a recording into the order book. A resting order of the recording rests in the exchange, and a recorded taker
 * is an immediate-or-cancel order, which meets whatever is first in the queue. The orders of all other accounts are
 * called <em>own</em> orders.
 *
 * <p>After each event, every recorded order is brought to its recorded size, less what own orders have taken of it. So
 * no liquidity is taken twice, and the book returns to the recorded one as the recording removes the orders that own
 * orders have traded with.
 *
 * <p>Each instrument has the phase that it had at its venue.
 *
 * <p>The flow waits for the outputs of each taker before it goes on, so late outputs change no result. It names its
 * orders by client order ids, and needs to wait for nothing else.
 */
public final class ReplayFlow extends OrderFlow implements BookListener {
    private static final int MAX_PARTS = 256;
    private static final int ORDERS_PER_ACCOUNT = 4_000;
    private static final long PATIENCE = TimeUnit.SECONDS.toMicros(5);
    private static final long DAY = TimeUnit.DAYS.toMicros(1);

    /**
     * At midnight UTC, the calendar opens each instrument that is not halted. So those that must not trade are halted
     * from this long before it until this long after it.
     */
    private static final long AROUND_MIDNIGHT = TimeUnit.SECONDS.toMicros(1);

    /** The speed of a flow that keeps the recorded times. */
    private static final double UNSHIFTED = 0;

    private final MarketRecording recording;
    private final double speed;
    private final List<FlowInstrument> instruments;
    private final Iterator<BookEvent> events;
    private final SequencedMap<Long, PlayedOrder> orders = new LinkedHashMap<>();
    private final Map<Long, Part> unanswered = new HashMap<>();
    private final Map<Long, Part> byOrderId = new HashMap<>();
    private final SequencedSet<PlayedOrder> toCorrect = new LinkedHashSet<>();
    private final OwnQueues ownQueues = new OwnQueues();
    private final Map<Integer, PlayedPhase> phases = new HashMap<>();

    /** The instruments whose phase may differ from the recorded one. */
    private final Set<PlayedPhase> toMove = new LinkedHashSet<>();

    private boolean movesAreDue;
    private boolean nearMidnight;

    /** When {@link #nearMidnight} changes. */
    private long midnightDue = NEVER;

    private List<FlowStart.Listed> listed = List.of();
    private List<Integer> accounts = List.of();
    private Set<Integer> accountSet = Set.of();
    private @Nullable BookEvent next;
    private @Nullable PlayedTaker taker;
    private long joined;
    private long now;
    private long clientId;

    /** The first of the two outputs of a trade. */
    private long matchId = -1;

    private boolean firstIsPart;
    private boolean firstIsTaker;
    private boolean firstIsFilled;

    private long reproduced;
    private long unscored;
    private long other;
    private long withOwn;
    private long refused;

    /** A flow that plays each event at its recorded time. */
    public ReplayFlow(MarketRecording recording) {
        this(recording, UNSHIFTED);
    }

    private ReplayFlow(MarketRecording recording, double speed) {
        this.recording = recording;
        this.speed = speed;
        this.instruments = recording.listings().stream()
                .map(each -> new FlowInstrument(
                        each.symbol(), each.currency(), each.tick(), each.lot(), each.referencePrice(), false))
                .toList();
        this.events = recording.events();
        this.next = events.hasNext() ? events.next() : null;
    }

    /**
     * A flow that plays the first event when it joins its market.
     *
     * @param speed how many recorded seconds pass in one of the market
     */
    public static ReplayFlow fromJoining(MarketRecording recording, double speed) {
        if (!(speed > 0)) {
            throw new IllegalArgumentException("speed must be above 0, but is " + speed);
        }
        return new ReplayFlow(recording, speed);
    }

    /** How closely the exchange has followed the recording, once that is over. */
    public ReplayScore score() {
        return new ReplayScore(recording.venueTrades(), reproduced, unscored, other, withOwn, refused);
    }

    /** Whether the last event has been played. The last book stays. */
    public boolean isOver() {
        return next == null && taker == null;
    }

    @Override
    public List<FlowInstrument> instruments() {
        return instruments;
    }

    /**
     * One account sends all takers. The resting orders are spread over the others, because each account has a limit of
     * open orders.
     */
    @Override
    public int accounts() {
        return 2 + recording.peakOrders() / ORDERS_PER_ACCOUNT;
    }

    @Override
    public void join(FlowStart start) {
        listed = start.instruments();
        listed.forEach(each -> phases.put(each.id(), new PlayedPhase(each.id(), each.phase())));
        accounts = start.accounts();
        accountSet = Set.copyOf(accounts);
        joined = start.time();
        now = joined;
        // Client order ids start at the joining time, so that they are above those of any earlier flow in this market.
        clientId = Math.max(0, joined);
    }

    @Override
    public long nextTime() {
        if (taker != null) {
            return taker.done ? now : taker.deadline;
        }
        if (!toCorrect.isEmpty() || movesAreDue) {
            return now;
        }
        return Math.min(midnightDue, nextEventTime());
    }

    private long nextEventTime() {
        if (next == null) {
            return NEVER;
        }
        return speed == UNSHIFTED ? next.time() : joined + (long) ((next.time() - recording.firstTime()) / speed);
    }

    @Override
    public void act(long time, FlowCommands commands) {
        now = time;
        if (taker != null) {
            toCorrect.addAll(taker.settle());
            taker = null;
        } else if (!toCorrect.isEmpty()) {
            correct(toCorrect.removeFirst(), commands);
        } else if (midnightDue <= time) {
            long shifted = Math.floorMod(time + AROUND_MIDNIGHT, DAY);
            nearMidnight = shifted < 2 * AROUND_MIDNIGHT;
            midnightDue = time - shifted + (nearMidnight ? 2 * AROUND_MIDNIGHT : DAY);
            listed.forEach(each -> toMove.add(phaseOf(each.id())));
            movesAreDue |= nextEventTime() > time;
        } else if (movesAreDue) {
            movesAreDue = false;
            for (PlayedPhase phase : List.copyOf(toMove)) {
                if (!phase.awaitsAuction()) {
                    toMove.remove(phase);
                    move(
                            phase,
                            nearMidnight && phase.recorded != Phase.CONTINUOUS ? Phase.HALTED : phase.recorded,
                            commands);
                }
            }
        } else if (next != null) {
            play(next, commands);
        }
    }

    /** A phase begins after all events of its moment, so that own orders cannot meet what the venue's auction took. */
    private void play(BookEvent event, FlowCommands commands) {
        PlayedPhase phase = phaseOf(listed.get(event.instrument()).id());
        if (event instanceof BookEvent.Taking && move(phase, Phase.CONTINUOUS, commands)) {
            // The trade proves that the venue was matching, even if its status came later.
            toMove.add(phase);
            return;
        }
        next = events.hasNext() ? events.next() : null;
        switch (event) {
            case BookEvent.Resting resting -> rest(resting, phase.instrumentId, commands);
            case BookEvent.Taking taking -> take(taking, phase.instrumentId, commands);
            case BookEvent.StatusChange change -> {
                phase.recorded = Phase.valueOf(change.status().name());
                toMove.add(phase);
                midnightDue = midnightDue == NEVER ? now : midnightDue;
            }
        }
        movesAreDue = !toMove.isEmpty() && (next == null || next.time() > event.time());
    }

    private PlayedPhase phaseOf(int instrumentId) {
        return Objects.requireNonNull(phases.get(instrumentId));
    }

    private boolean move(PlayedPhase phase, @Nullable Phase to, FlowCommands commands) {
        boolean wasShut = phase.isShut();
        boolean moved = phase.moveTo(to, commands);
        if (wasShut && !phase.isShut()) {
            correctAll(phase.instrumentId);
        }
        return moved;
    }

    private void rest(BookEvent.Resting event, int instrumentId, FlowCommands commands) {
        PlayedOrder order =
                orders.computeIfAbsent(event.id(), _ -> new PlayedOrder(instrumentId, event.buy(), event.price()));
        while (event.place() != BookEvent.Place.KEPT && !order.parts.isEmpty()) {
            cancelNewest(order, commands);
        }
        if (event.place() == BookEvent.Place.LAST) {
            // After a halt, the missing orders are entered in the order of this map.
            orders.putLast(event.id(), order);
        }
        boolean outside = event.place() == BookEvent.Place.OUTSIDE && event.size() > 0;
        phaseOf(instrumentId).outside += (outside ? 1 : 0) - (order.outside ? 1 : 0);
        order.outside = outside;
        order.price = event.price();
        order.size = event.size();
        if (order.size == 0) {
            orders.remove(event.id());
        }
        correct(order, commands);
    }

    private void take(BookEvent.Taking event, int instrumentId, FlowCommands commands) {
        PlayedTaker played = new PlayedTaker(++clientId, now + PATIENCE, event.scored());
        for (BookEvent.Fill fill : event.fills()) {
            PlayedOrder maker = orders.get(fill.id());
            if (maker != null) {
                played.expect(maker, fill.size());
                maker.size = Math.max(0, maker.size - fill.size());
                if (maker.size == 0) {
                    orders.remove(fill.id());
                }
            }
        }
        taker = played;
        limitOrder(commands, accounts.getFirst(), instrumentId, event.buy())
                .timeInForce(TimeInForce.IOC)
                .price(event.limit())
                .quantity(Math.min(event.size(), MAX_QUANTITY));
        commands.send(CommandWriter.PLACE);
    }

    /** Excess size is removed from the end of the queue, and missing size is added there. */
    private void correct(PlayedOrder order, FlowCommands commands) {
        long shortage = order.shortage();
        while (shortage < 0) {
            Part newest = order.parts.getLast();
            long less = Math.min(-shortage, newest.open());
            shortage += less;
            if (less == newest.open()) {
                cancelNewest(order, commands);
            } else {
                resize(newest, newest.quantity - less, commands);
            }
        }
        if (phaseOf(order.instrumentId).isShut()) {
            return;
        }
        if (shortage > 0 && !order.parts.isEmpty()) {
            // The parts need to be kept apart only if one of the user's orders is between them. Otherwise they trade as
            // a whole.
            Part newest = order.parts.getLast();
            if (newest.open() + shortage <= MAX_QUANTITY
                    && (!ownQueues.isBehind(newest) || order.parts.size() == MAX_PARTS)) {
                shortage += newest.open();
                cancelNewest(order, commands);
            }
        }
        for (int room = MAX_PARTS - order.parts.size(); shortage > 0 && room > 0; room--) {
            long quantity = Math.min(shortage, MAX_QUANTITY);
            shortage -= quantity;
            place(order, quantity, commands);
        }
    }

    private void place(PlayedOrder order, long quantity, FlowCommands commands) {
        clientId++;
        Part part = new Part(order, clientId, accounts.get(1 + (int) (clientId % (accounts.size() - 1))));
        part.quantity = quantity;
        part.joinsBefore = ownQueues.joins();
        order.parts.add(part);
        unanswered.put(clientId, part);
        limitOrder(commands, part.account, order.instrumentId, order.buy)
                .timeInForce(TimeInForce.GTC)
                .price(order.price)
                .quantity(quantity);
        commands.send(CommandWriter.PLACE);
    }

    private PlaceOrderEncoder limitOrder(FlowCommands commands, int account, int instrumentId, boolean buy) {
        return commands.writer()
                .place(0, account, instrumentId, clientId)
                .side(buy ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .selfTradePrevention(SelfTradePrevention.NONE);
    }

    private static void resize(Part part, long quantity, FlowCommands commands) {
        part.quantity = quantity;
        commands.writer().replace(0, part.account, Long.toString(part.clientId)).quantity(quantity);
        commands.send(CommandWriter.REPLACE);
    }

    private static void cancelNewest(PlayedOrder order, FlowCommands commands) {
        Part part = order.parts.removeLast();
        commands.send(commands.writer().cancelNumbered(0, part.account, part.clientId));
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        if (accountSet.contains(event.accountId())) {
            long id = numberOf(event.clientOrderId());
            Part part = unanswered.remove(id);
            if (part != null) {
                byOrderId.put(event.orderId(), part);
            } else if (taker != null && taker.clientId == id) {
                taker.orderId = event.orderId();
            }
        }
    }

    @Override
    public void onRejected(RejectedDecoder event) {
        // One of the user's orders can fill a recorded order while its cancel is in flight.
        if (accountSet.contains(event.accountId()) && event.reason() != RejectReason.UNKNOWN_ORDER) {
            refused++;
            long id = numberOf(event.clientOrderId());
            Part part = unanswered.remove(id);
            if (part != null) {
                part.order.parts.remove(part);
            } else if (taker != null && taker.clientId == id) {
                taker.done = true;
            }
        }
    }

    private static long numberOf(String clientOrderId) {
        try {
            return Long.parseLong(clientOrderId);
        } catch (NumberFormatException ofAnother) {
            return -1;
        }
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        if (!accountSet.contains(event.accountId())) {
            ownQueues.join(event.instrumentId(), event.side() == Side.BUY, event.price());
        }
    }

    /** The flow replaces its orders itself, and does not wait for the answer. */
    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {}

    /** A recording is played with its recorded prices. */
    @Override
    public void onTicksSet(TicksSetDecoder event) {}

    /** A recording is played with its recorded prices and quantities. */
    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {}

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        end(event.orderId());
        if (taker != null && taker.orderId == event.orderId()) {
            taker.done = true;
        }
    }

    private void end(long orderId) {
        Part part = byOrderId.remove(orderId);
        if (part != null) {
            part.order.parts.remove(part);
        }
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        Part part = byOrderId.get(event.orderId());
        if (part != null) {
            part.filled += event.quantity();
        }
        if (event.matchId() != matchId) {
            matchId = event.matchId();
            lose(part, event.quantity());
            firstIsPart = part != null;
            firstIsTaker = taker != null && taker.orderId == event.orderId();
            firstIsFilled = event.remaining() == 0;
        } else {
            count(part, event.quantity());
            if (taker != null && firstIsTaker && firstIsFilled) {
                taker.done = true;
            }
        }
        if (event.remaining() == 0) {
            end(event.orderId());
        }
    }

    /** Books a trade when its second side is known. */
    private void count(@Nullable Part second, long quantity) {
        if (firstIsTaker && taker != null && second != null) {
            boolean same = taker.traded(second.order, quantity);
            reproduced += same && taker.scored ? 1 : 0;
            unscored += same && !taker.scored ? 1 : 0;
            other += same ? 0 : 1;
        } else {
            boolean first = firstIsTaker || firstIsPart;
            other += first && second != null ? 1 : 0;
            withOwn += first != (second != null) ? 1 : 0;
            lose(second, quantity);
        }
    }

    private void lose(@Nullable Part part, long quantity) {
        if (part != null) {
            part.order.taken += quantity;
            toCorrect.add(part.order);
        }
    }

    /** After an operator's halt, during which the exchange refused the recording's commands, the flow catches up. */
    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        PlayedPhase phase = phases.get(event.instrumentId());
        if (phase != null && phase.changedByOther(event.phase()) && !PlayedPhase.refusesOrders(event.phase())) {
            correctAll(event.instrumentId());
            toMove.add(phase);
            movesAreDue = true;
        }
    }

    private void correctAll(int instrumentId) {
        orders.values().stream()
                .filter(order -> order.instrumentId == instrumentId)
                .forEach(toCorrect::add);
    }
}
