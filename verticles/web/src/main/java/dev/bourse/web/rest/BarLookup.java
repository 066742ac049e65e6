package dev.bourse.web.rest;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.web.observe.HistoryQueries;
import dev.bourse.web.observe.OwnerQueries;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds bars in the analysis, then in the history, then in the simulation. REST and the charts of frames both use it,
 * so that their indicators form one line. Used on the clients' context.
 *
 * @param invents whether the simulation may add the bars of its past
 */
public record BarLookup(
        Vertx vertx, OwnerQueries owners, HistoryQueries history, Optional<Simulation> simulation, boolean invents) {
    /** The end time that selects the newest bars. */
    public static final long NOW = Long.MAX_VALUE;

    /** With an end time, this many of the newest bars of the analysis are searched. */
    private static final int SEARCHED_BARS = 5_000;

    /** The most bars that the state group returns. */
    static final int MAX_BARS = SEARCHED_BARS + Indicator.WARM_UP_BARS;

    /**
     * Bars, oldest first.
     *
     * @param isPartial whether older bars may be missing, because the history is down or busy
     */
    public record Found(List<Bar> invented, List<Bar> real, boolean isPartial) {
        /** The invented bars, followed by the real ones. */
        public List<Bar> all() {
            return Stream.concat(invented.stream(), real.stream()).toList();
        }
    }

    static long endOfLead(Optional<Simulation> simulation) {
        return simulation.map(Simulation::endOfLead).orElse(Long.MIN_VALUE);
    }

    /** The analysis has only a sketch of a simulation's past. This leaves out the bars that have nothing else. */
    public static List<Bar> withoutPast(Optional<Simulation> simulation, List<Bar> analysed) {
        long end = endOfLead(simulation);
        return analysed.stream()
                .filter(bar -> bar.end() > end || bar.totals().trades() > 0)
                .toList();
    }

    /** Finds at least {@code count} bars before a time in microseconds, if there are so many. */
    public Future<Found> before(Instrument instrument, BarSize period, int count, long end) {
        return owners.bars(instrument.id(), period, end == NOW ? count : Math.max(count, SEARCHED_BARS))
                .map(newest -> withoutPast(simulation, newest))
                .compose(newest -> history.barsBefore(instrument, period, count, newest, end))
                .compose(real -> simulation
                        .filter(market -> invents)
                        .map(market -> vertx.executeBlocking(
                                () -> market.past(
                                        instrument.symbols().getFirst(),
                                        period,
                                        real.bars().stream().findFirst(),
                                        end,
                                        count - real.bars().size()),
                                false))
                        .orElseGet(() -> Future.succeededFuture(List.of()))
                        .map(invented -> new Found(invented, real.bars(), real.isPartial())));
    }
}
