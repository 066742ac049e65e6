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
    /** How long market makers wait for their next step while the collar holds them. */
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toMicros(100);
    /** The longest that market makers leave their orders unchecked. */
    private static final double MAX_PAUSE = 5e6;
    /**
     * Makers compete in a book with more than this many levels. For each further level, they change orders this often
     * per aggressive order, although the price has not moved.
     */
    private static final int CALM_LEVELS = 12;

    private static final double CHANGES_PER_LEVEL = 0.38;
    /** The chance that a maker changes the same order again within milliseconds. */
    private static final double RESTLESSNESS = 0.7;
    /** A jump of this many times the deviation of a minute adds as much activity as the stock usually has. */
    private static final double STRIKING_JUMP = 14;

    private static final double COURAGE_UNDER_PRESSURE = 0.4;
    /** All idle stocks together trade once in this time, however many they are. */
    private static final long IDLE_PAUSE = TimeUnit.SECONDS.toMicros(3);
    /** Stocks on demand slow down if more than these are active, so that a scan of all symbols stays cheap. */
    private static final double MAX_ACTIVATED = 20;

    final CrowdStock stock;
    final CrowdVenue venue;
    final MarketMakers makers;

    private final ActorQueue actors;
    private final Economy economy;
    private final StockValue valuation;
    private final Takers takers;
    private final SeededRandom timing;
    private final SeededRandom nights;
    private long nextTrade;
    private long nextChange;
    private long nextReaction = OrderFlow.NEVER;
    private boolean owesAuctionOrders;
    private boolean mustWithdraw;
    private boolean hasSlept;
    private boolean idle;
    private boolean demanded;
    private boolean restless;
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
        makers = new MarketMakers(
                stock, venue, BookShape.of(stock, mix), economy.random("makers " + stock.symbol()), byOrder);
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

    boolean isDemanded() {
        return demanded;
    }

    /** Leaves few levels and a rare trade, unless somebody has asked for the stock. */
    void idleUnlessDemanded(long now) {
        if (!idle && !demanded) {
            idle = true;
            economy.idleStocks++;
            makers.thinBook();
            mustWithdraw = true;
            restless = false;
            nextTrade = now + tradePause();
            actors.wake(this, now);
        }
    }

    /** Fills the book of an idle stock, and lets it trade at its own pace from now on. */
    void activate(long now) {
        demanded = true;
        if (idle) {
            idle = false;
            economy.idleStocks--;
            economy.activatedStocks++;
            makers.fillBook();
            nextChange = now;
            nextTrade = now + tradePause();
            actors.wake(this, now);
        }
    }

    /** Moves the quotes and trades once, so that the last price shows a change of the value. */
    void tradeNow(long now) {
        nextTrade = now;
        actors.wake(this, now);
    }

    /** Takes a fraction of the common order size at the best price, during continuous trading. */
    void tradeAtTouch(FlowCommands commands, int side, double fraction) {
        if (venue.phase == Phase.CONTINUOUS) {
            takers.send(commands, side, stock.instrument().whole((long) Math.ceil(fraction * stock.orderSize())));
        }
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
        boolean onlyChanges = restless && nextChange <= now && nextTrade > now && nextReaction == OrderFlow.NEVER;
        nextReaction = OrderFlow.NEVER;
        if (mustWithdraw || !venue.takesOrders()) {
            mustWithdraw = false;
            makers.withdraw(commands);
        }
        if (!venue.takesOrders()) {
            return OrderFlow.NEVER;
        }
        economy.advanceTo(now);
        boolean continuous = venue.phase == Phase.CONTINUOUS;
        boolean trades = continuous && nextTrade <= now;
        if (trades) {
            takers.decide(economy, now < forcedUntil ? forcedSide : 0);
        }
        if (!onlyChanges) {
            quote(now, commands);
        }
        if (owesAuctionOrders) {
            owesAuctionOrders = false;
            takers.joinAuction(commands);
        }
        if (continuous && !idle && nextChange <= now) {
            nextChange = now + changeQuote(now, commands);
        }
        if (trades) {
            takers.trade(commands, !idle);
            nextTrade = now + tradePause();
        }
        long next = idle ? nextReaction : Math.min(nextReaction, now + slowed((long) (MAX_PAUSE / economy.speed())));
        return continuous ? Math.min(next, idle ? nextTrade : Math.min(nextTrade, nextChange)) : next;
    }

    /** Returns the pause until the next change. */
    private long changeQuote(long now, FlowCommands commands) {
        double rate = CHANGES_PER_LEVEL * (stock.levels() - CALM_LEVELS) * stock.activity() * economy.tradingPace();
        if (rate <= 0) {
            return TimeUnit.DAYS.toMicros(1);
        }
        makers.requote(now, commands, restless);
        restless = timing.uniform() < RESTLESSNESS;
        return restless
                ? 1 + (long) Math.min(timing.between(4e3, 8e3) * (1 << timing.below(6)), 3e5 / rate)
                : slowed(timing.delay(rate * (1 - RESTLESSNESS)));
    }

    private void quote(long now, FlowCommands commands) {
        valuation.follow();
        double price = Math.clamp(valuation.value() * makers.impact.factor(now, economy.speed()), 1.5, 1e13);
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

    /** Called when the instrument enters a phase, and for the phase that it has when the crowd joins. */
    void enter(Phase phase, long time) {
        if (hasSlept && phase != Phase.CLOSED) {
            gap();
        }
        hasSlept = phase == Phase.CLOSED && venue.phase != Phase.CLOSED;
        venue.phase = phase;
        owesAuctionOrders = venue.takesOrders() && phase != Phase.CONTINUOUS && phase != Phase.PRE_OPEN;
        nextTrade = time + (idle ? tradePause() : (long) nights.between(2e5, 1e6));
        nextChange = time;
        makers.restart();
        react(time);
    }

    /** Multiplies what is left of the traders' pauses, because the speed changes. */
    void stretchPauses(long now, double factor) {
        nextTrade = now + (long) (Math.max(0, nextTrade - now) * factor);
        nextChange = now + (long) (Math.max(0, nextChange - now) * factor);
        react(now);
    }

    void endDay(long time) {
        venue.swapAccounts();
        valuation.endDay();
        if (venue.phase == Phase.CONTINUOUS && !economy.isEven()) {
            gap();
        }
        makers.review();
        react(time);
    }

    /** What has become known between two days. A market that never closes has it at midnight. */
    private void gap() {
        jump(stock.beta() * Earnings.gap(nights.bits()));
    }

    private void jump(double share) {
        valuation.move(share);
        attract(Math.abs(share) / (STRIKING_JUMP * stock.volatility() * 1e-4));
    }

    /** Adds this many times the usual activity, which fades within some minutes. */
    void attract(double attention) {
        takers.attract(idle ? 0 : attention);
    }

    /**
     * Changes the value by a share that everybody learns at once. The makers move their orders before anybody else can
     * act.
     *
     * @param orders how many aggressive orders it provokes in a stock with the standard activity
     */
    void shock(long now, FlowCommands commands, double share, double orders) {
        jump(share);
        if (venue.takesOrders() && !idle) {
            quote(now, commands);
            takers.excite(orders * Math.sqrt(stock.activity()));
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
        mustWithdraw = true;
        makers.restart();
        react(time);
    }

    /** A split changes what a lot is, so the market impact so far becomes part of the value. */
    void settleFootprint(long time) {
        valuation.move(makers.impact.factor(time, economy.speed()) - 1);
        makers.impact.clear();
    }
}
