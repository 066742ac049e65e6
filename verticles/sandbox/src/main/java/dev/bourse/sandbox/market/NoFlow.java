package dev.bourse.sandbox.market;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.web.proxy.Simulation;
import java.util.List;
import java.util.Optional;

/** The instruments of a scenario without its crowd, and without a past. */
final class NoFlow extends OrderFlow implements Simulation {

    private final List<CrowdStock> stocks;

    NoFlow(CrowdScenario scenario) {
        stocks = scenario.stocks();
    }

    @Override
    public List<FlowInstrument> instruments() {
        return stocks.stream().map(CrowdStock::instrument).toList();
    }

    @Override
    public int accounts() {
        return 0;
    }

    @Override
    public void join(FlowStart start) {}

    @Override
    public long nextTime() {
        return NEVER;
    }

    @Override
    public void act(long now, FlowCommands commands) {}

    @Override
    public List<Company> companies() {
        return stocks.stream()
                .map(stock -> new Company(stock.symbol(), stock.name(), stock.sector()))
                .toList();
    }

    @Override
    public List<Bar> past(String symbol, BarSize period, Optional<Bar> next, long before, int limit) {
        return List.of();
    }
}
