package dev.bourse.cli.simulate;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.crowd.Crowd;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.DayShape;
import dev.bourse.simulator.scenario.ScenarioFile;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that select the crowd and its time. An invalid one throws an IllegalArgumentException. */
public final class CrowdOptions {
    /** A fixed date, so that a seed gives the same market on every day. */
    private static final String USUAL_START = "2025-01-06";

    private static final int MAX_DAYS = 10_000;
    private static final int FIRST_YEAR = 1980;
    private static final int LAST_YEAR = 2100;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "Random seed for the simulated market (default: chosen at random and printed).")
    private @Nullable Long seed;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "YAML file that defines the instruments, simulated traders and events (default: the 100"
                    + " stocks of bourse run).")
    private @Nullable Path file;

    @Option(names = "--days", paramLabel = "DAYS", description = "Number of trading days to simulate (default: 1).")
    private @Nullable Integer days;

    @Option(
            names = "--start",
            paramLabel = "DATE",
            description = "First date to simulate (default: " + USUAL_START + ").")
    private @Nullable String start;

    @Option(
            names = "--symbols",
            paramLabel = "SYMBOL",
            split = ",",
            description = "Simulate only these instruments, which is faster (default: all).")
    private List<String> symbols = List.of();

    private final long drawnSeed = new SecureRandom().nextLong(Long.MAX_VALUE);
    private @Nullable CrowdScenario scenario;

    /** The given seed, or a random one that stays the same. */
    public long seed() {
        return seed == null ? drawnSeed : seed;
    }

    /** Whether the seed was given. */
    public boolean hasSeed() {
        return seed != null;
    }

    /** The symbols that were chosen, none for all. */
    public List<String> symbols() {
        return symbols;
    }

    /** The names of the options that were given. */
    public List<String> given() {
        return Stream.of(
                        seed == null ? "" : "--seed",
                        file == null ? "" : "--scenario",
                        days == null ? "" : "--days",
                        start == null ? "" : "--start",
                        symbols.isEmpty() ? "" : "--symbols")
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** The scenario with the chosen symbols. The file is read once. */
    public synchronized CrowdScenario scenario() {
        if (scenario == null) {
            CrowdScenario whole =
                    file == null ? CrowdScenario.standard(CrowdScenario.STANDARD_STOCKS) : ScenarioFile.read(file);
            try {
                scenario = symbols.isEmpty() ? whole : whole.only(symbols);
            } catch (IllegalArgumentException unknown) {
                throw new IllegalArgumentException("--symbols: " + unknown.getMessage(), unknown);
            }
        }
        return scenario;
    }

    /** The number of trading days. */
    public int days() {
        if (days != null && (days < 1 || days > MAX_DAYS)) {
            throw new IllegalArgumentException("--days must be from 1 to " + MAX_DAYS + ", but is " + days);
        }
        return days == null ? 1 : days;
    }

    /** The start of the first trading day, in microseconds since 1970. */
    public long start(TradingCalendar calendar) {
        return DayShape.next(
                        calendar, DayShape.micros(calendar.bounds(firstDate()).start()))
                .start();
    }

    /** The last microsecond of the last trading day. */
    public long end(TradingCalendar calendar) {
        long end = start(calendar);
        for (int day = 0; day < days(); day++) {
            end = DayShape.next(calendar, end).end();
        }
        return end - 1;
    }

    /** A new exchange with the crowd of a seed, at the start. */
    public SimulatedExchange exchange(TradingCalendar calendar, long ofSeed) {
        return new SimulatedExchange(new Crowd(scenario(), ofSeed), calendar, start(calendar), ofSeed);
    }

    private LocalDate firstDate() {
        String refusal = "--start must be a date in the years " + FIRST_YEAR + " to " + LAST_YEAR + ", such as "
                + USUAL_START + ", but is '" + start + "'";
        try {
            LocalDate date = LocalDate.parse(start == null ? USUAL_START : start);
            if (date.getYear() < FIRST_YEAR || date.getYear() > LAST_YEAR) {
                throw new IllegalArgumentException(refusal);
            }
            return date;
        } catch (DateTimeParseException noDate) {
            throw new IllegalArgumentException(refusal, noDate);
        }
    }
}
