package dev.bourse.cli.backtest;

import dev.bourse.backtest.Broker;
import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.simulate.CrowdOptions;
import dev.bourse.cli.strategy.BacktestTrader;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.crowd.Crowd;
import dev.bourse.simulator.replay.ReplayFlow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The market of a backtest in which others keep orders in the books: the crowd, or a recording. */
abstract class FlowVenue implements BacktestMarket {
    private static final long MICROS = 1_000;

    private final AnalysisOptions analysis;

    private FlowVenue(AnalysisOptions analysis) {
        this.analysis = analysis;
    }

    abstract Broker.Market market(long seed);

    /** The last microsecond. */
    abstract long end();

    static FlowVenue of(CrowdOptions crowd, AnalysisOptions analysis) {
        TradingCalendar calendar = analysis.rules().calendar();
        long end = crowd.end(calendar);
        return new FlowVenue(analysis) {
            @Override
            Broker.Market market(long seed) {
                return new Broker.Market(new Crowd(crowd.scenario(), seed), calendar, crowd.start(calendar), seed);
            }

            @Override
            long end() {
                return end;
            }

            @Override
            public List<String> symbols() {
                return crowd.scenario().stocks().stream()
                        .map(stock -> stock.instrument().symbol())
                        .toList();
            }

            @Override
            public Map<String, String> describe(long seed) {
                Map<String, String> lines = new LinkedHashMap<>();
                lines.put("Market", "simulated traders in " + symbols().size() + " instruments");
                lines.put("Days", String.valueOf(crowd.days()));
                lines.put("Seed", String.valueOf(seed));
                return lines;
            }

            @Override
            public void close() {
                // The crowd has no files.
            }
        };
    }

    static FlowVenue of(MarketRecording recording, List<Path> files, AnalysisOptions analysis) {
        return new FlowVenue(analysis) {
            @Override
            Broker.Market market(long seed) {
                return new Broker.Market(new ReplayFlow(recording), recording.calendar(), recording.firstTime(), 0);
            }

            @Override
            long end() {
                return recording.lastTime();
            }

            @Override
            public List<String> symbols() {
                return new ReplayFlow(recording)
                        .instruments().stream().map(FlowInstrument::symbol).toList();
            }

            @Override
            public Map<String, String> describe(long seed) {
                return Map.of("Replay", String.join(" ", recording.notes()));
            }

            @Override
            public void close() throws IOException {
                recording.close();
            }
        };
    }

    @Override
    public void play(BacktestRun run) throws IOException {
        Broker broker = new Broker(market(run.seed()), run.terms(), run);
        SimulatedExchange exchange = broker.exchange();
        run.join(broker, broker::finish);
        BacktestTrader trader = run.trader();
        FlowSignals signals = new FlowSignals(exchange.instruments(), analysis, run);
        FlowObserver observer = new FlowObserver(exchange, trader, signals);
        exchange.observe(observer);
        exchange.read(trader::news);
        long end = Math.min(end(), lastBefore(run.period().to()));
        long start = lastBefore(run.period().from());
        trader.begin(exchange.now());
        for (boolean over = false; !over && trader.isRunning(); ) {
            if (start <= broker.now()) {
                start = Long.MAX_VALUE;
                trader.start();
            }
            long until = Math.min(Math.min(end, start), Math.min(trader.due(), signals.due()));
            boolean acted = broker.step(until);
            if (!acted || trader.hasEvents() || observer.hasBooks() || signals.hasTrades()) {
                // All events of one moment are delivered together, such as all levels of one update of a book.
                broker.runUntil(broker.now());
                signals.pass(broker.now());
                observer.passBooks();
                trader.turn(broker.now());
            }
            over = !acted && until == end;
        }
    }

    private static long lastBefore(long millis) {
        return millis > Long.MAX_VALUE / MICROS ? Long.MAX_VALUE : millis * MICROS - 1;
    }

    @Override
    public List<String> warnings() {
        return List.of();
    }

    @Override
    public int conclude() {
        return 0;
    }
}
