package dev.bourse.cli.simulate;

import dev.bourse.cli.analyse.ResultFolder;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.sandbox.command.RecordingOptions;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.facts.InstrumentFacts;
import dev.bourse.simulator.facts.MarketFacts;
import dev.bourse.simulator.facts.StylizedFact;
import dev.bourse.simulator.replay.ReplayFlow;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse simulate}: lets a crowd or a recording trade on the core of the exchange, in virtual time. */
@Command(
        name = "simulate",
        description = {
            "Simulate days of trading in seconds.",
            "Writes trades.csv, news.csv, facts.csv and report.txt. The same seed produces the same files."
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final String REPORT = "report.txt";

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--out", paramLabel = "DIR", description = "Output directory (default: result).")
    private Path directory = Path.of("result");

    @Option(
            names = "--calendar",
            paramLabel = "CALENDAR",
            description = "Trading calendar: continuous, us-equities, us-futures or a file (default: continuous).")
    private @Nullable String calendarName;

    @Mixin
    private final CrowdOptions crowd = new CrowdOptions();

    @Mixin
    private final RecordingOptions recorded = new RecordingOptions();

    @Override
    public Integer call() throws IOException {
        if (recorded.isGiven()) {
            replay();
            return 0;
        }
        TradingCalendar calendar = calendar();
        long end = crowd.end(calendar);
        SimulatedExchange exchange = crowd.exchange(calendar, crowd.seed());
        List<String> report = new ArrayList<>(List.of(
                line("Seed", crowd.seed()),
                line("Calendar", calendar.name()),
                line("Dates", date(calendar, exchange.now()) + " to " + date(calendar, end))));
        long later = crowd.scenario().events().stream()
                .filter(event -> event.begin(calendar, exchange.now()) > end)
                .count();
        if (later > 0) {
            report.add(line("Not reached", later + " of the scenario's events, which need more --days"));
        }
        run(exchange, calendar, end, report, List::of);
        return 0;
    }

    private void replay() throws IOException {
        List<String> misplaced = new ArrayList<>(crowd.given());
        misplaced.remove("--symbols");
        if (calendarName != null) {
            misplaced.add("--calendar");
        }
        if (!misplaced.isEmpty()) {
            throw new IllegalArgumentException(String.join(", ", misplaced)
                    + ": not allowed with --replay, since a recording has its own orders and times");
        }
        try (MarketRecording recording = recorded.open(crowd.symbols())) {
            List<String> report = new ArrayList<>();
            recording.notes().forEach(note -> report.add(line(report.isEmpty() ? "Recording" : "", note)));
            report.add(line("From", Instant.EPOCH.plus(recording.firstTime(), ChronoUnit.MICROS)));
            report.add(line("To", Instant.EPOCH.plus(recording.lastTime(), ChronoUnit.MICROS)));
            ReplayFlow flow = new ReplayFlow(recording);
            var exchange = new SimulatedExchange(flow, recording.calendar(), recording.firstTime(), 0);
            Supplier<List<String>> score =
                    () -> List.of(line("Replay", flow.score().sentence()));
            run(exchange, recording.calendar(), recording.lastTime(), report, score);
        }
    }

    private TradingCalendar calendar() {
        Settings settings = Settings.of(calendarName == null ? Map.of() : Map.of("calendar", calendarName));
        TradingCalendar calendar = CalendarOptions.from(settings).calendar();
        if (!settings.faults().isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", settings.faults()));
        }
        return calendar;
    }

    /** Runs a market up to a time, and writes its files. The report has its first lines, and gets the outcome. */
    private void run(
            SimulatedExchange exchange,
            TradingCalendar calendar,
            long end,
            List<String> report,
            Supplier<List<String>> outcome)
            throws IOException {
        try (ResultFolder results = new ResultFolder(directory)) {
            MarketFacts facts = MarketFacts.of(exchange, calendar);
            try (SimulationFiles files = new SimulationFiles(results.unfinished(), exchange.instruments())) {
                exchange.observe(files);
                exchange.read(files::write);
                exchange.runUntil(end);
                facts.end(end + 1);
                files.write(facts);
                report.add(line("Instruments", exchange.instruments().size()));
                report.add(line("Commands", exchange.commands()));
                report.add(line("Trades", files.trades()));
                report.add(line("Headlines", files.headlines()));
            }
            report.addAll(outcome.get());
            int busiest = facts.busiest();
            describe(exchange.instruments().get(busiest).symbol(), facts.get(busiest), report);
            Files.writeString(results.unfinished().resolve(REPORT), String.join("\n", report) + "\n");
            results.publish();
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        report.forEach(out::println);
        out.printf("%nThis report is in %s, and the tables are in the same directory.%n", directory.resolve(REPORT));
    }

    private static void describe(String symbol, InstrumentFacts facts, List<String> report) {
        report.add(line("Busiest", symbol + ", with " + facts.orders() + " aggressive orders"));
        report.add("");
        report.add(row("Fact", symbol, "real markets", ""));
        for (StylizedFact fact : StylizedFact.values()) {
            double value = facts.value(fact);
            String verdict = fact.isRealistic(value) ? "inside" : Double.isFinite(value) ? "outside" : "";
            report.add(row(fact.label(), fact.format(value), fact.range(), verdict));
        }
    }

    private static LocalDate date(TradingCalendar calendar, long time) {
        return calendar.dateOf(Instant.EPOCH.plus(time, ChronoUnit.MICROS));
    }

    private static String line(String name, Object value) {
        return String.format(Locale.ROOT, "%-12s %s", name, value);
    }

    private static String row(String fact, String value, String range, String verdict) {
        return String.format(Locale.ROOT, "%-51s %-14s %-13s %s", fact, value, range, verdict)
                .stripTrailing();
    }
}
