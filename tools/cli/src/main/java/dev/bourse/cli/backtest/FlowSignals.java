package dev.bourse.cli.backtest;

import dev.bourse.classification.evaluation.ReplayedEngines;
import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.analyse.StateReplay;
import dev.bourse.files.layout.FileTick;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Analyses the trades of a simulated exchange as a running Bourse does, and passes them to the page. */
final class FlowSignals implements FlowObserver.Trades, StateReplay.Listener {
    private static final long MICROS = 1_000;

    private final BacktestRun run;
    private final List<Instrument> instruments = new ArrayList<>();
    private final StateReplay states;
    private final ReplayedEngines engines;
    private final FileTick tick = new FileTick();
    private boolean hasTrades;

    FlowSignals(List<FlowInstrument> listed, AnalysisOptions options, BacktestRun run) {
        this.run = run;
        for (FlowInstrument each : listed) {
            BigDecimal step = each.tick().setScale(Math.max(0, each.tick().scale()));
            BigDecimal lot = each.lot().setScale(Math.max(0, each.lot().scale()));
            instruments.add(new Instrument(
                    instruments.size(),
                    each.symbol(),
                    step.scale(),
                    lot.scale(),
                    step.unscaledValue().longValueExact(),
                    lot.unscaledValue().longValueExact(),
                    0,
                    List.of()));
        }
        this.states = new StateReplay(new Partitions(1), options, run.engines(), Universe.of(instruments), this);
        this.engines = run.engines().replay(states, (signal, state) -> {
            if (signal.instrument() < instruments.size()) {
                run.trader().signal(signal);
            }
        });
    }

    @Override
    public void trade(int id, long time, long price, long quantity, int flags) {
        Instrument instrument = instruments.get(id - 1);
        long units = Math.multiplyExact(price, instrument.tickSize());
        long millis = Math.floorDiv(time, MICROS);
        if (run.charts() && millis >= run.period().from()) {
            run.chart(instrument.symbol(), millis, BigDecimal.valueOf(units, instrument.priceDecimals()));
        }
        if (!run.engines().isEmpty()) {
            tick.instrument = instrument.id();
            tick.nanos = time * MICROS;
            tick.price = units;
            tick.size = Math.multiplyExact(quantity, instrument.lotSize());
            tick.flags = flags;
            states.apply(tick);
            hasTrades = true;
        }
    }

    /** Whether trades have arrived since the engines were last flushed. */
    boolean hasTrades() {
        return hasTrades;
    }

    /** The last microsecond before a bar ends. */
    long due() {
        long next = states.nextClose();
        return next == Long.MAX_VALUE ? next : next * MICROS - 1;
    }

    /** Passes the signals up to and including a time to the trader. */
    void pass(long time) {
        if (hasTrades || time >= due()) {
            states.closeUntil(Math.floorDiv(time + 1, MICROS));
            engines.flush();
            hasTrades = false;
        }
    }

    @Override
    public void changed(Instrument instrument, long[] record) {
        engines.add(instrument, record);
    }

    @Override
    public void closed(long time, List<ReplayedEngines.ClosedState> closed) {
        engines.addTogether(closed);
    }
}
