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
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes ticks and their signals to a backtest. Engines work in batches, so ticks wait here until their signals are
 * known. The backtest gets each signal directly after its tick, and those of a close after the bars of all instruments.
 */
final class SignalReplay implements StateReplay.Listener {
    private static final int MAX_WAITING = 4_096;

    private final Recording recording;
    private final Backtest backtest;
    private final ReportPage page;
    private final StateReplay states;
    private final ReplayedEngines engines;
    private final List<Runnable> waiting = new ArrayList<>();
    private final Deque<Signal> signals = new ArrayDeque<>();
    private final BarParts parts = new BarParts();
    private @Nullable BigDecimal last;

    /** Joins the ticks with which a bar ends. They come one after the other. */
    private static final class BarParts {
        private int instrument;
        private long nanos = -1;
        private long open;
        private long high;
        private long low;

        void add(FileTick tick) {
            if (tick.instrument != instrument || tick.nanos != nanos) {
                instrument = tick.instrument;
                nanos = tick.nanos;
                open = StateField.ABSENT;
                high = tick.price;
                low = tick.price;
            }
            open = open == StateField.ABSENT && TickFlags.setsLast(tick.flags) ? tick.price : open;
            high = Math.max(high, tick.price);
            low = Math.min(low, tick.price);
        }

        Backtest.ClosedBar close(FileTick tick) {
            add(tick);
            nanos = -1;
            return new Backtest.ClosedBar(open, high, low, tick.price, volume(tick));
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
        states.finish();
        trade();
        return backtest.finish();
    }

    private void apply(FileTick tick) {
        last = null;
        if (states.apply(tick, recording)) {
            add(recording.universe().byId(tick.instrument).orElseThrow(), tick);
        }
        if (waiting.size() >= MAX_WAITING) {
            trade();
        }
    }

    private void add(Instrument instrument, FileTick tick) {
        long time = tick.millis();
        long price = tick.price;
        if (TickFlags.opensBar(tick.flags)) {
            long end = tick.barEnd();
            long volume = volume(tick);
            waiting.add(() -> backtest.barOpens(instrument, time, end, price, volume));
        } else if (TickFlags.closesBar(tick.flags)) {
            Backtest.ClosedBar bar = parts.close(tick);
            waiting.add(() -> {
                backtest.barCloses(instrument, time, bar);
                page.price(instrument.symbol(), time, BigDecimal.valueOf(price, instrument.priceDecimals()));
            });
        } else if (TickFlags.isTrade(tick.flags) && TickFlags.isBarPart(tick.flags)) {
            parts.add(tick);
        } else if (!TickFlags.isBarPart(tick.flags)) {
            addTick(instrument, time, price, tick.size, tick.flags);
        }
    }

    private static long volume(FileTick tick) {
        return TickFlags.countsVolume(tick.flags) ? tick.size : Backtest.NO_VOLUME;
    }

    private void addTick(Instrument instrument, long time, long price, long size, int flags) {
        SignalCause cause = new SignalCause(instrument.id(), states.sequence(instrument.id()));
        BigDecimal lastPrice = last;
        waiting.add(() -> {
            backtest.tick(instrument, time, price, size, flags);
            if (lastPrice != null) {
                page.price(instrument.symbol(), time, lastPrice);
                if (TickFlags.isQuote(flags)) {
                    backtest.mark(instrument, lastPrice);
                }
            }
            passSignals(signal -> signal.cause().time() <= time
                    && cause.equals(
                            new SignalCause(signal.instrument(), signal.cause().sequence())));
        });
    }

    @Override
    public void changed(Instrument instrument, long[] record) {
        engines.add(instrument, record);
        last = StateColumns.Unit.PRICE.value(
                instrument, record[StateField.DECIMALS.ordinal()], record[StateField.LAST.ordinal()]);
    }

    @Override
    public void closed(long time, List<ReplayedEngines.ClosedState> closed) {
        engines.addTogether(closed);
        Set<SignalCause> causes = closed.stream()
                .filter(state -> isTraded(state.instrument().id()))
                .map(state -> new SignalCause(state.instrument().id(), state.record()[StateField.SEQUENCE.ordinal()]))
                .collect(Collectors.toSet());
        if (!causes.isEmpty()) {
            waiting.add(() -> {
                backtest.advance(time);
                passSignals(signal -> signal.cause().time() <= time
                        && causes.contains(new SignalCause(
                                signal.instrument(), signal.cause().sequence())));
            });
        }
    }

    private record SignalCause(int instrument, long sequence) {}

    /** Derived topics have no market. */
    private boolean isTraded(int instrument) {
        return recording.universe().byId(instrument).isPresent();
    }

    private void passSignals(Predicate<Signal> isDue) {
        while (!signals.isEmpty() && isDue.test(signals.element())) {
            backtest.signal(signals.remove());
        }
    }

    private void trade() {
        engines.flush();
        waiting.forEach(Runnable::run);
        waiting.clear();
        if (!signals.isEmpty()) {
            throw new IllegalStateException("no tick has caused " + signals.element());
        }
    }
}
