package dev.bourse.simulator.crowd;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The invented traders of a market. This class gives each output to the traders of its stock, and lets those act whose
 * time has come. The market is anonymous: traders learn the last price and what happens to their own orders, but never
 * who is on the other side.
 */
public final class Crowd extends OrderFlow implements BookListener {
    /** The lowest factor of {@link #speed}. */
    public static final double MIN_SPEED = 0.01;

    /** The highest factor of {@link #speed}. */
    public static final double MAX_SPEED = 1_000;

    private static final double OPENING_ATTENTION = 2;

    private final CrowdScenario scenario;
    private final long seed;
    private final OptionalLong origin;
    private final List<FlowInstrument> instruments;
    private final ActorQueue actors = new ActorQueue();
    private final List<StockCrowd> stocks = new ArrayList<>();
    private final Map<String, StockCrowd> bySymbol = new HashMap<>();
    private final Long2ObjectHashMap<QuoteSlot> quotes = new Long2ObjectHashMap<>();
    private @Nullable StockCrowd[] byId = {};
    private @Nullable Economy economy;
    private @Nullable RetailFlow retail;
    private double speed = 1;
    private long acted;
    private long eventsFrom;
    private boolean timeless;
    private boolean eventful;

    /** A crowd whose events count from the time at which it joins. */
    public Crowd(CrowdScenario scenario, long seed) {
        this(scenario, seed, OptionalLong.empty());
    }

    /** A crowd whose events count from a time in microseconds since 1970, such as the first start of a market. */
    public Crowd(CrowdScenario scenario, long seed, long origin) {
        this(scenario, seed, OptionalLong.of(origin));
    }

    private Crowd(CrowdScenario scenario, long seed, OptionalLong origin) {
        this.scenario = scenario;
        this.seed = seed;
        this.origin = origin;
        instruments = scenario.stocks().stream().map(CrowdStock::instrument).toList();
    }

    /**
     * A crowd whose seed gives the same orders whenever it begins. In a market that never closes, it is equally busy at
     * all hours. Only the end of the day and the dates of earnings still come by the calendar.
     */
    public static Crowd timeless(CrowdScenario scenario, long seed, long origin) {
        Crowd crowd = new Crowd(scenario, seed, origin);
        crowd.timeless = true;
        return crowd;
    }

    /**
     * A crowd for somebody who watches it begin. Its first stock is in demand for a while, and within half a minute a
     * smaller company has major news.
     */
    public static Crowd eventful(CrowdScenario scenario, long seed, long origin) {
        Crowd crowd = new Crowd(scenario, seed, origin);
        crowd.eventful = true;
        return crowd;
    }

    /** Makes the crowd act this many times as fast. The calendar and the events of the scenario keep their times. */
    public void speed(double factor) {
        if (!(factor >= MIN_SPEED && factor <= MAX_SPEED)) {
            throw new IllegalArgumentException("the speed must be from 0.01 to 1000, but is " + factor);
        }
        stocks.forEach(crowd -> crowd.stretchPauses(acted, speed / factor));
        speed = factor;
        if (economy != null) {
            economy.speed(factor);
        }
    }

    /** Changes the value of a stock at once, as news does. Call it between two actions. */
    public void shock(int instrumentId, double percent, long now, FlowCommands commands) {
        StockCrowd crowd = find(instrumentId);
        if (crowd != null && economy != null) {
            economy.advanceTo(now);
            crowd.shock(now, commands, percent / 100, Earnings.PROVOKED_ORDERS);
            stocks.stream()
                    .filter(each -> each.stock.legs().contains(crowd.stock.symbol()))
                    .forEach(cross -> cross.tradeNow(now));
        }
    }

    /**
     * Lets a stock that is traded on demand trade in earnest, and the stocks that it follows. Call it between two
     * actions.
     *
     * @return false if it has been asked for before
     */
    public boolean activate(int instrumentId, long now) {
        StockCrowd crowd = find(instrumentId);
        if (crowd == null || crowd.isDemanded()) {
            return false;
        }
        crowd.activate(now);
        crowd.stock.legs().forEach(leg -> named(leg).activate(now));
        return true;
    }

    /** Adds frequent small trades to a stock while {@link #tradeWatchedUntil} allows. Call it between two actions. */
    public void watch(int instrumentId) {
        StockCrowd crowd = find(instrumentId);
        if (crowd != null) {
            retail().watch(crowd);
        }
    }

    /** Keeps the watched stocks busy until a time in microseconds since 1970. Call it between two actions. */
    public void tradeWatchedUntil(long now, long end) {
        actors.wake(retail(), retail().runUntil(now, end));
    }

    private RetailFlow retail() {
        if (retail == null) {
            retail = new RetailFlow(Objects.requireNonNull(economy).random("retail"));
            actors.add(retail, NEVER);
        }
        return retail;
    }

    /** From now on, all stocks are traded on demand. Call it between two actions. */
    public void tradeOnDemand(long now) {
        stocks.forEach(crowd -> crowd.idleUnlessDemanded(now));
    }

    private StockCrowd named(String symbol) {
        return Objects.requireNonNull(bySymbol.get(symbol));
    }

    /** Lets the market makers of a stock quote at once, without their reaction delay. Call it between two actions. */
    public void quoteNow(int instrumentId, long now) {
        StockCrowd crowd = find(instrumentId);
        if (crowd != null) {
            actors.wake(crowd, now);
        }
    }

    /** Tells the crowd the tick table that an instrument had when it joined. */
    public void useTicks(int instrumentId, TickTable ticks) {
        StockCrowd crowd = find(instrumentId);
        if (crowd != null) {
            crowd.venue.ticks = ticks;
            crowd.makers.restart();
        }
    }

    @Override
    public List<FlowInstrument> instruments() {
        return instruments;
    }

    @Override
    public int accounts() {
        return CrowdVenue.ROLES;
    }

    @Override
    public void join(FlowStart start) {
        Economy shared = new Economy(seed, start.time(), start.calendar(), speed, timeless);
        economy = shared;
        acted = start.time();
        List<StockCrowd> first = enter(scenario.stocks(), start);
        if (scenario.mix().news() > 0 && !stocks.isEmpty()) {
            planNews(shared, start.time());
        }
        eventsFrom = origin.orElse(start.time());
        planEvents(first, start.time());
    }

    /**
     * Begins to trade stocks that were listed after it had joined. Call it between two actions.
     *
     * @param start has only these stocks
     */
    public void add(List<CrowdStock> listed, FlowStart start) {
        Economy shared = Objects.requireNonNull(economy);
        List<StockCrowd> added = enter(listed, start);
        if (scenario.mix().news() > 0) {
            sectorNews(added, shared).forEach(source -> actors.add(source, source.after(start.time())));
        }
        planEvents(added, start.time());
    }

    private List<StockCrowd> enter(List<CrowdStock> listed, FlowStart start) {
        Economy shared = Objects.requireNonNull(economy);
        shared.idleStocks += (int) listed.stream().filter(CrowdStock::onDemand).count();
        int highest = start.instruments().stream()
                .mapToInt(FlowStart.Listed::id)
                .max()
                .orElse(0);
        byId = Arrays.copyOf(byId, Math.max(byId.length, highest + 1));
        List<StockCrowd> entered = new ArrayList<>();
        for (CrowdStock stock : listed) {
            CrowdVenue venue = new CrowdVenue(start, entered.size(), stock.instrument());
            StockCrowd crowd = new StockCrowd(stock, scenario.mix(), venue, shared, actors, quotes);
            entered.add(crowd);
            byId[venue.id] = crowd;
            bySymbol.put(stock.symbol(), crowd);
            actors.add(crowd, start.time());
            crowd.enter(venue.phase, start.time());
        }
        for (StockCrowd crowd : entered) {
            crowd.stock
                    .cross()
                    .ifPresent(legs -> crowd.crossWith(
                            legs.base().map(this::named), legs.quote().map(this::named)));
        }
        stocks.addAll(entered);
        return entered;
    }

    private void planEvents(List<StockCrowd> among, long now) {
        for (ScenarioEvent event : scenario.events()) {
            List<StockCrowd> hit =
                    among.stream().filter(each -> hits(event, each.stock)).toList();
            if (!event.symbols().isEmpty()) {
                hit.forEach(each -> activate(each.venue.id, now));
            }
            if (!hit.isEmpty()) {
                PlayedEvent played = new PlayedEvent(event, hit, Objects.requireNonNull(economy), eventsFrom);
                actors.add(played, played.first(now));
            }
        }
    }

    /** A cross that moves with its legs must not move a second time. */
    private static boolean hits(ScenarioEvent event, CrowdStock stock) {
        boolean halts = event.kind() == ScenarioEvent.Kind.HALT;
        if (event.symbols().isEmpty()) {
            return halts || stock.cross().isEmpty();
        }
        return event.symbols().contains(stock.symbol())
                && (halts || Collections.disjoint(event.symbols(), stock.legs()));
    }

    private void planNews(Economy shared, long now) {
        List<StockCrowd> independent =
                stocks.stream().filter(each -> each.stock.cross().isEmpty()).toList();
        List<NewsSource> sources = new ArrayList<>(List.of(NewsSource.ofMarket(independent, shared, scenario.mix())));
        for (StockCrowd crowd : independent) {
            if (!crowd.stock.onDemand()) {
                sources.add(NewsSource.ofCompany(crowd, shared, scenario.mix()));
                Earnings earnings = new Earnings(crowd, shared);
                actors.add(earnings, earnings.after(now));
            }
        }
        sources.addAll(sectorNews(independent, shared));
        sources.forEach(source -> actors.add(source, source.after(now)));
        NewsSource.ofSmallerCompanies(independent, shared, scenario.mix())
                .ifPresent(source -> actors.add(source, eventful ? source.soonAfter(now) : source.after(now)));
        actors.add(new OpeningHeadline(stocks.getFirst().stock), now);
        if (eventful) {
            stocks.getFirst().attract(OPENING_ATTENTION);
        }
    }

    private List<NewsSource> sectorNews(List<StockCrowd> among, Economy shared) {
        return among.stream()
                .collect(Collectors.groupingBy(each -> each.stock.sector(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(members -> NewsSource.ofSector(members, shared, scenario.mix()))
                .toList();
    }

    /** An early headline with no effect on prices, so that a new market has news from the start. */
    private static final class OpeningHeadline extends ActorQueue.Actor {
        private final CrowdStock stock;

        OpeningHeadline(CrowdStock stock) {
            this.stock = stock;
        }

        @Override
        long act(long now, FlowCommands commands) {
            commands.publish(new Headline(now, List.of(stock.symbol()), stock.name() + " confirms its outlook"));
            return NEVER;
        }
    }

    @Override
    public long nextTime() {
        return actors.nextTime();
    }

    @Override
    public void act(long now, FlowCommands commands) {
        acted = now;
        actors.act(now, commands);
    }

    private @Nullable StockCrowd find(int instrumentId) {
        return instrumentId >= 0 && instrumentId < byId.length ? byId[instrumentId] : null;
    }

    private static int sign(Side side) {
        return side == Side.BUY ? 1 : -1;
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd != null
                && event.timeInForce() == TimeInForce.DAY
                && crowd.venue.role(event.accountId()) != CrowdVenue.NO_ROLE
                && crowd.makers.accepted(
                        event.orderId(), event.accountId(), sign(event.side()), event.price(), event.quantity())) {
            crowd.react(outputTime());
        }
    }

    /** The makers know where their own orders rest, and nobody reads those of others. */
    @Override
    public void onOrderRested(OrderRestedDecoder event) {}

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {}

    /** After {@link #onInstrumentAdjusted}, the crowd withdraws its orders. */
    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {}

    @Override
    public void onExecuted(ExecutedDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd == null) {
            return;
        }
        int role = crowd.venue.role(event.accountId());
        int side = sign(event.side());
        long lots = event.quantity();
        crowd.venue.lastPrice = event.price();
        if (role == CrowdVenue.NO_ROLE) {
            return;
        }
        crowd.venue.bought(role, side * lots);
        QuoteSlot slot = quotes.get(event.orderId());
        if (slot != null) {
            slot.fill(lots, event.remaining());
        }
        if (role < CrowdVenue.MAKERS) {
            crowd.makers.traded(role, side, event.price(), lots);
            crowd.react(outputTime());
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd == null) {
            return;
        }
        QuoteSlot slot = quotes.get(event.orderId());
        if (slot != null) {
            slot.forget();
            crowd.makers.review();
            crowd.react(outputTime());
        }
    }

    /** After a rejected change, the maker's view of the order is wrong, so the order is cancelled and placed again. */
    @Override
    public void onRejected(RejectedDecoder event) {
        QuoteSlot slot = quotes.get(event.orderId());
        StockCrowd crowd = slot == null ? null : find(slot.venue().id);
        if (slot != null && crowd != null && slot.account() == event.accountId()) {
            slot.forget();
            if (event.reason() != RejectReason.UNKNOWN_ORDER) {
                crowd.makers.cancelUnknown(event.accountId(), event.orderId());
            }
            crowd.makers.review();
            crowd.react(outputTime());
        }
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd != null) {
            crowd.enter(event.phase(), outputTime());
        }
    }

    @Override
    public void onInstrumentDelisted(InstrumentDelistedDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd != null) {
            crowd.enter(Phase.CLOSED, outputTime());
        }
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        stocks.forEach(crowd -> crowd.endDay(outputTime()));
    }

    @Override
    public void onPriceBandsSet(PriceBandsSetDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd != null) {
            crowd.venue.collarBps = event.collarBps();
            crowd.venue.lastPrice = event.marketPrice() > 0 ? event.marketPrice() : crowd.venue.lastPrice;
        }
    }

    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd != null) {
            double afterDividend = Math.max(0.01, 1 - (double) event.priceCut() / crowd.venue.lastPrice);
            if (event.oldShares() != event.newShares()) {
                crowd.settleFootprint(outputTime());
            }
            crowd.rescale(afterDividend * event.oldShares() / event.newShares(), outputTime());
        }
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        StockCrowd crowd = find(event.instrumentId());
        if (crowd != null) {
            crowd.venue.ticks = TickTable.read(event::starts, event::steps);
            crowd.rescale(event.factor(), outputTime());
        }
    }
}
