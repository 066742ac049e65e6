package dev.bourse.cli.backtest;

import dev.bourse.classification.evaluation.ReplayedEngines;
import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.analyse.NamedEngines;
import dev.bourse.cli.analyse.StateReplay;
import dev.bourse.data.file.Recording;
import dev.bourse.data.layout.FileTick;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.simulation.backtest.Backtest;
import dev.bourse.simulation.backtest.BacktestResult;
import dev.bourse.simulation.backtest.report.ReportPage;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes ticks and their signals to a backtest. Engines work in batches, so ticks wait here until their signals are
 * known. The backtest gets each signal directly after its tick.
 */
final class SignalReplay implements StateReplay.Listener {
    private static final int MAX_WAITING = 4_096;

    private final Recording recording;
    private final Backtest backtest;
    private final ReportPage page;
    private final StateReplay states;
    private final ReplayedEngines engines;
    private final List<Tick> ticks = new ArrayList<>();
    private final Deque<Signal> signals = new ArrayDeque<>();
    private @Nullable BigDecimal last;

    /** @param last the price of the state that the tick has given, if there is one */
    private record Tick(
            Instrument instrument,
            long sequence,
            long time,
            long price,
            long size,
            int flags,
            @Nullable BigDecimal last) {
        boolean caused(Signal signal) {
            return signal.instrument() == instrument.id() && signal.cause().sequence() == sequence;
        }
    }

    SignalReplay(Recording recording, AnalysisOptions options, NamedEngines named, Backtest backtest, ReportPage page) {
        this.recording = recording;
        this.backtest = backtest;
        this.page = page;
        this.states = new StateReplay(new Partitions(1), options, named, recording.universe(), this);
        this.engines = named.replay(states, (signal, state) -> {
            if (isTraded(signal.instrument())) {
                signals.add(signal);
            }
        });
    }

    BacktestResult run() throws IOException {
        recording.replay(this::apply);
        trade();
        return backtest.finish();
    }

    private void apply(FileTick tick) {
        last = null;
        if (states.apply(tick, recording)) {
            Instrument instrument = recording.universe().byId(tick.instrument).orElseThrow();
            long sequence = states.sequence(tick.instrument);
            ticks.add(new Tick(instrument, sequence, tick.millis(), tick.price, tick.size, tick.flags, last));
        }
        if (ticks.size() == MAX_WAITING) {
            trade();
        }
    }

    @Override
    public void changed(Instrument instrument, long[] record) {
        engines.add(instrument, record);
        if (isTraded(instrument.id())) {
            last = StateColumns.Unit.PRICE.value(
                    instrument, record[StateField.DECIMALS.ordinal()], record[StateField.LAST.ordinal()]);
        }
    }

    /** Derived topics have no market. */
    private boolean isTraded(int instrument) {
        return recording.universe().byId(instrument).isPresent();
    }

    private void trade() {
        engines.flush();
        for (Tick tick : ticks) {
            backtest.tick(tick.instrument(), tick.time(), tick.price(), tick.size(), tick.flags());
            if (tick.last() != null) {
                page.price(tick.instrument().symbol(), tick.time(), tick.last());
                if (TickFlags.isQuote(tick.flags())) {
                    backtest.mark(tick.instrument(), tick.last());
                }
            }
            while (!signals.isEmpty() && tick.caused(signals.element())) {
                backtest.signal(signals.remove());
            }
        }
        ticks.clear();
        if (!signals.isEmpty()) {
            throw new IllegalStateException("no tick has caused " + signals.element());
        }
    }
}
