package dev.bourse.sandbox.market;

import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import java.util.List;

/** The instruments of a scenario without its crowd. */
final class NoFlow extends OrderFlow {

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
}
