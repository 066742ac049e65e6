package dev.bourse.simulator.scenario;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Company;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdHistory;
import dev.bourse.simulator.crowd.CrowdScenario;
import java.util.List;
import java.util.Optional;

/** The companies behind the instruments of a simulated market. Only those of a crowd have a past. */
public final class SyntheticCompanies implements Simulation {
    private final List<Company> companies;
    private final Optional<CrowdHistory> past;

    private SyntheticCompanies(List<Company> companies, Optional<CrowdHistory> past) {
        this.companies = companies;
        this.past = past;
    }

    /** The stocks of a crowd, with their past. */
    public static Simulation ofCrowd(CrowdScenario scenario, CrowdHistory past) {
        return new SyntheticCompanies(companiesOf(scenario), Optional.of(past));
    }

    /** The stocks of a scenario whose crowd is absent. */
    public static Simulation withoutPast(CrowdScenario scenario) {
        return new SyntheticCompanies(companiesOf(scenario), Optional.empty());
    }

    public static Simulation ofRecording(List<FlowInstrument> instruments) {
        return new SyntheticCompanies(
                instruments.stream()
                        .map(each -> new Company(
                                each.symbol(), "Recording of " + each.symbol(), "Recorded", each.currency()))
                        .toList(),
                Optional.empty());
    }

    private static List<Company> companiesOf(CrowdScenario scenario) {
        return scenario.stocks().stream()
                .map(stock -> new Company(
                        stock.symbol(),
                        stock.name(),
                        stock.sector(),
                        stock.instrument().currency()))
                .toList();
    }

    @Override
    public List<Company> companies() {
        return companies;
    }

    @Override
    public long endOfLead() {
        return past.map(CrowdHistory::endOfLead).orElse(Long.MIN_VALUE);
    }

    @Override
    public List<Bar> lead(String symbol) {
        return past.map(walks -> walks.lead(symbol)).orElse(List.of());
    }

    @Override
    public List<Bar> past(String symbol, BarSize period, Optional<Bar> next, long before, int limit) {
        return past.map(walks -> walks.bars(symbol, period, next, before, limit))
                .orElse(List.of());
    }
}
