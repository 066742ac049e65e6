package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RecordedTrades;

/** What is traded and when: assets, instruments, their rules and phases, the calendar, and amendments of trades. */
public final class MarketFeature implements Feature {
    private final FeatureContext gateway;
    private final RecordedTrades trades;

    public MarketFeature(FeatureContext gateway, RecordedTrades trades) {
        this.trades = trades;
        this.gateway = gateway;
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
    }
}
