package dev.bourse.gateway.backoffice.market;

import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.platform.redis.RedisLink;
import java.util.Optional;

/** What is traded and when: assets, instruments, their rules and phases, the calendar, and amendments of trades. */
public final class MarketFeature implements Feature {
    private static final long COPY_INTERVAL_MILLIS = 1_000;

    private final FeatureContext gateway;
    private final Optional<RedisLink> redis;
    private final RecordedTrades trades;

    /** @param redis gets a copy of the instruments for other programs */
    public MarketFeature(FeatureContext gateway, Optional<RedisLink> redis, RecordedTrades trades) {
        this.trades = trades;
        this.gateway = gateway;
        this.redis = redis;
    }

    @Override
    public void addTo(Calls calls) {
        new MarketCalls(gateway.exchange()).addTo(calls);
        new RuleCalls(gateway.exchange()).addTo(calls);
        new CapacityCalls(gateway.exchange()).addTo(calls);
        new ActionCalls(gateway.exchange()).addTo(calls);
        new TradeCalls(gateway.exchange(), trades).addTo(calls);
        new InterruptionCalls(gateway.exchange()).addTo(calls);
        new CalendarCalls(gateway.exchange(), gateway.marketClock()).addTo(calls);
        new BookHashCalls(gateway.exchange(), gateway.users(), gateway.clock()).addTo(calls);
        redis.map(link -> new MarketCopy(gateway.exchange(), link))
                .ifPresent(copy -> gateway.vertx().setPeriodic(COPY_INTERVAL_MILLIS, timer -> copy.update()));
    }
}
