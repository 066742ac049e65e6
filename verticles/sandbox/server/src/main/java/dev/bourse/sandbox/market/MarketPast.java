package dev.bourse.sandbox.market;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Company;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdStock;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The companies of a market and their past, also of the stocks that it lists while it runs. Thread-safe. */
final class MarketPast implements Simulation {

    private final List<Simulation> parts = new CopyOnWriteArrayList<>();

    private final CopyOnWriteArrayList<FlowInstrument> instruments;
    private final MarketBlueprint blueprint;
    private final long joining;

    MarketPast(MarketBlueprint blueprint, MarketInputLog origin) {
        this.blueprint = blueprint;
        instruments = new CopyOnWriteArrayList<>(blueprint.instruments());
        joining = blueprint.joining(origin.start());
        parts.add(blueprint.simulation(origin.seed(), origin.start()));
    }

    void add(List<CrowdStock> stocks, Simulation part) {
        parts.add(part);
        instruments.addAllAbsent(stocks.stream().map(CrowdStock::instrument).toList());
    }

    List<FlowInstrument> instruments() {
        return Collections.unmodifiableList(instruments);
    }

    @Override
    public List<Company> companies() {
        return parts.stream().flatMap(part -> part.companies().stream()).toList();
    }

    @Override
    public long endOfLead() {
        return parts.getFirst().endOfLead();
    }

    @Override
    public List<Bar> lead(String symbol) {
        return parts.stream().flatMap(part -> part.lead(symbol).stream()).toList();
    }

    @Override
    public List<Bar> past(String symbol, BarSize period, Optional<Bar> next, long before, int limit) {
        return blueprint
                .bars()
                .past(symbol, period, blueprint.calendar(), Math.min(before, joining), limit)
                .orElseGet(() -> parts.stream()
                        .flatMap(part -> part.past(symbol, period, next, before, limit).stream())
                        .toList());
    }
}
