package dev.bourse.simulator.crowd;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.OrderFlow;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;

/** All traders of one stock, and when each of them acts. */
final class StockCrowd extends ActorQueue.Actor {
    /** How soon market makers answer a trade. */
    private static final long REACTION = TimeUnit.MILLISECONDS.toMicros(1);
    /** The longest that market makers wait to requote after an aggressive order, or when the collar holds them. */
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toMicros(100);
    /** How often market makers check their orders per aggressive order, and how many orders they then change. */
    private static final double LOOKS = 2;

    private static final int CHANGES = 5;
    private static final double MIN_LOOKS_PER_SECOND = 0.1;
    /** A stock's own overnight move is as large as that of this many minutes of trading. */
    private static final double NIGHT_MINUTES = 30;

    private static final double COURAGE_UNDER_PRESSURE = 0.4;
    /** All idle stocks together trade once in this time, however many they are. */
    private static final long IDLE_PAUSE = TimeUnit.SECONDS.toMicros(3);
    /** Stocks on demand slow down if more than these are active, so that a scan of all symbols stays cheap. */
    private static final double MAX_ACTIVATED = 20;

    final CrowdStock stock;
    final CrowdVenue venue;
    final MarketMakers makers;

    private final MarketImpact marketImpact;
    private final ActorQueue actors;
    private final Economy economy;
    private final StockValue valuation;
    private final Takers takers;
    private final SeededRandom timing;
    private final SeededRandom nights;
    private long nextTrade;
    private long nextLook;
    private long nextReaction = OrderFlow.NEVER;
    private boolean owesAuctionOrders;
    private boolean mustWithdraw;
    private boolean hasSlept;
    private boolean idle;
    private int forcedSide;
    private long forcedUntil;

    StockCrowd(
            CrowdStock stock,
            CrowdMix mix,
            CrowdVenue venue,
            Economy economy,
            ActorQueue actors,
            Long2ObjectHashMap<QuoteSlot> byOrder) {
        this.stock = stock;
        this.venue = venue;
        this.economy = economy;
        this.actors = actors;
        BookShape shape = BookShape.of(stock, mix);
        double halfSpread = 0.7 * Takers.step(stock);
        makers = new MarketMakers(stock, venue, shape, economy.random("makers " + stock.symbol()), halfSpread, byOrder);
        marketImpact = new MarketImpact(shape);
        valuation = new StockValue(stock, venue.lastPrice, economy);
        takers = new Takers(stock, mix, venue, valuation, makers, economy.random("takers " + stock.symbol()));
        timing = economy.random("timing " + stock.symbol());
        nights = economy.random("nights " + stock.symbol());
        idle = stock.onDemand();
    }

    /** Makes the value of a cross follow its legs. */
    void crossWith(Optional<StockCrowd> base, Optional<StockCrowd> quote) {
        valuation.crossWith(() -> growth(base) / growth(quote));
    }

    private static double growth(Optional<StockCrowd> leg) {
        return leg.isPresent() ? leg.get().valuation.growth() : 1;
    }

    boolean isIdle() {
        return idle;
    }

    /** Fills the book of an idle stock, and lets it trade at its own pace. */
    void activate(long now) {
        if (idle) {
            idle = false;
            economy.idleStocks--;
            economy.activatedStocks++;
            makers.fillBook();
            nextLook = now;
            nextTrade = now + tradePause();
            actors.wake(this, now);
        }
    }

    /** Moves the quotes and trades once, so that the last price shows a change of the value. */
    void tradeNow(long now) {
        nextTrade = now;
        actors.wake(this, now);
    }

    private long tradePause() {
        return idle
                ? (long) (timing.between(0.1, 1.9) * IDLE_PAUSE * economy.idleStocks)
                : slowed(takers.delay(economy));
    }

    private long slowed(long pause) {
        return stock.onDemand() ? (long) (pause * Math.max(1, economy.activatedStocks / MAX_ACTIVATED)) : pause;
    }

    @Override
    long act(long now, FlowCommands commands) {
        nextReaction = OrderFlow.NEVER;
        if (mustWithdraw || !venue.takesOrders()) {
            mustWithdraw = false;
            makers.withdraw(commands);
        }
        if (!venue.takesOrders()) {
            return OrderFlow.NEVER;
        }
        economy.advanceTo(now);
        quote(now, commands);
        if (owesAuctionOrders) {
            owesAuctionOrders = false;
            takers.joinAuction(commands);
        }
        boolean trades = venue.phase == Phase.CONTINUOUS;
        if (idle) {
            nextLook = OrderFlow.NEVER;
        } else if (nextLook <= now) {
            for (int change = 0; trades && change < CHANGES; change++) {
                makers.requote(now, commands);
            }
            double looks = trades ? LOOKS * stock.activity() * economy.tradingPace() : 0;
            double pause = timing.between(1, 2e6) / Math.max(looks, MIN_LOOKS_PER_SECOND * economy.speed());
            nextLook = now + slowed((long) pause);
        }
        if (trades && nextTrade <= now) {
            takers.trade(commands, economy, now < forcedUntil ? forcedSide : 0);
            nextTrade = now + tradePause();
            nextReaction = Math.min(nextReaction, now + PATIENCE);
        }
        return Math.min(Math.min(nextLook, nextReaction), venue.phase == Phase.CONTINUOUS ? nextTrade : nextLook);
    }

    private void quote(long now, FlowCommands commands) {
        valuation.follow();
        double price = Math.clamp(valuation.belief() * marketImpact.factor(now, economy.speed()), 1.5, 1e13);
        makers.quote(now, commands, price, now < forcedUntil ? COURAGE_UNDER_PRESSURE : 1);
        if (makers.isHeldByCollar()) {
            nextReaction = Math.min(nextReaction, now + PATIENCE);
        }
    }

    /** Makes the market makers check their orders, one reaction delay after an output with this time. */
    void react(long time) {
        nextReaction = Math.min(nextReaction, time + REACTION);
        actors.wake(this, nextReaction);
    }

    /**
     * Records that an outsider has bought this many lots from a trader with this role, or sold them if it is negative.
     */
    void tradedWithOutsider(int role, long lots) {
        if (role < CrowdVenue.MAKERS) {
            marketImpact.add(lots);
        } else {
            marketImpact.undo(lots);
        }
    }

    /** Called when the instrument enters a phase, and for the phase that it has when the crowd joins. */
    void enter(Phase phase, long time) {
        if (hasSlept && phase != Phase.CLOSED) {
            valuation.move(stock.volatility() * 1e-4 * Math.sqrt(NIGHT_MINUTES) * nights.normal());
        }
        hasSlept = phase == Phase.CLOSED && venue.phase != Phase.CLOSED;
        venue.phase = phase;
        owesAuctionOrders = venue.takesOrders() && phase != Phase.CONTINUOUS && phase != Phase.PRE_OPEN;
        nextTrade = time + (idle ? tradePause() : (long) nights.between(2e5, 1e6));
        nextLook = time;
        makers.restart();
        react(time);
    }

    /** Multiplies what is left of the traders' pauses, because the speed changes. */
    void stretchPauses(long now, double factor) {
        nextTrade = now + (long) (Math.max(0, nextTrade - now) * factor);
        nextLook = idle ? now : now + (long) (Math.max(0, nextLook - now) * factor);
        react(now);
    }

    void endDay(long time) {
        venue.swapAccounts();
        valuation.endDay();
        makers.review();
        react(time);
    }

    /**
     * Changes the value by a share that everybody learns at once. The makers move their orders before anybody else can
     * act.
     *
     * @param orders how many aggressive orders it provokes in a stock with the standard activity
     */
    void shock(long now, FlowCommands commands, double share, double orders) {
        valuation.move(share);
        if (venue.takesOrders() && !idle) {
            quote(now, commands);
            takers.excite((int) (orders * Math.sqrt(stock.activity()) + nights.uniform()));
            nextTrade = Math.min(nextTrade, now + tradePause());
            actors.wake(this, Math.min(nextTrade, nextReaction));
        }
    }

    /** Forces large traders to trade on one side until a time, during which market makers are more cautious. */
    void force(int side, long until) {
        forcedSide = side;
        forcedUntil = until;
    }

    /** The exchange has multiplied the prices by a factor, in a split, a dividend or for a finer tick. */
    void rescale(double factor, long time) {
        valuation.rescale(factor);
        takers.rescale(factor);
        venue.lastPrice = Math.max(1, Math.round(venue.lastPrice * factor));
        venue.outside.clear();
        mustWithdraw = true;
        makers.restart();
        react(time);
    }

    /** A split changes what a lot is, so the market impact so far becomes part of the belief. */
    void settleFootprint(long time) {
        valuation.move(marketImpact.factor(time, economy.speed()) - 1);
        marketImpact.clear();
    }
}
