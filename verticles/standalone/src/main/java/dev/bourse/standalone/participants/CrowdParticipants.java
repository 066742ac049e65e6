package dev.bourse.standalone.participants;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.crowd.Crowd;
import dev.bourse.simulator.crowd.CrowdHistory;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.scenario.SyntheticCompanies;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The crowd, with its companies and its invented past. It runs on the wall clock, so that it keeps the hours of the
 * calendar. Without a given seed, each crowd draws a secret one that is stored nowhere.
 */
final class CrowdParticipants implements Participants {
    private final CrowdScenario scenario;
    private final OptionalLong seed;
    private final long origin;
    private final Simulation simulation;
    private final List<FlowInstrument> instruments;
    private Crowd crowd;

    /** @param firstStart when this exchange was first started. The past ends there, and events count from there */
    CrowdParticipants(CrowdScenario scenario, OptionalLong seed, TradingCalendar calendar, Instant firstStart) {
        this.scenario = scenario;
        this.seed = seed;
        origin = ChronoUnit.MICROS.between(Instant.EPOCH, firstStart);
        // The past is public, so it must not reveal anything about the secret seed.
        simulation = SyntheticCompanies.ofCrowd(
                scenario, new CrowdHistory(scenario, seed.orElse(origin), calendar, firstStart));
        crowd = newCrowd();
        instruments = crowd.instruments();
    }

    private Crowd newCrowd() {
        return Crowd.eventful(scenario, seed.orElseGet(() -> new SecureRandom().nextLong()), origin);
    }

    @Override
    public String name() {
        return "crowd";
    }

    @Override
    public List<FlowInstrument> instruments() {
        return instruments;
    }

    @Override
    public int accounts() {
        return crowd.accounts();
    }

    @Override
    public Optional<OrderFlow> join(FlowMarket.Entry entry) {
        crowd = newCrowd();
        crowd.join(entry.start());
        entry.grids().forEach(crowd::useTicks);
        return Optional.of(crowd);
    }

    @Override
    public long advance(long time, long wall, long elapsed, double speed) {
        crowd.speed(speed);
        // If somebody sets the clock back, the crowd does not wait for it.
        return Math.max(wall, time + elapsed);
    }

    @Override
    public boolean followsAdjustments() {
        return true;
    }

    @Override
    public Simulation simulation() {
        return simulation;
    }
}
