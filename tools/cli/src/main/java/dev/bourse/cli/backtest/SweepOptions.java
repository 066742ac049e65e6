package dev.bourse.cli.backtest;

import static dev.bourse.cli.backtest.AccountOptions.refused;

import dev.bourse.backtest.Measure;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code backtest} that only a strategy in Python has. */
final class SweepOptions {
    private static final int MAX_RUNS = 100_000;
    private static final int MAX_JOBS = 1_024;
    private static final String NUMBER = "(-?\\d{1,19}(?:\\.\\d{1,18})?)";
    private static final Pattern RANGE = Pattern.compile(NUMBER + "\\.\\." + NUMBER + "(?::" + NUMBER + ")?");

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            description = "Strategy parameter. A list (10,20) or a range (10..50:10) runs a parameter sweep.")
    private Map<String, String> parameters = Map.of();

    @Option(names = "--seeds", paramLabel = "LIST", description = "Seeds to sweep over, such as 1..100.")
    private @Nullable String seeds;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of parallel runs in a sweep (default: one per CPU core).")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(names = "--python", paramLabel = "COMMAND", description = "Python interpreter (default: python3).")
    private String interpreter = "python3";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Timeout for each strategy callback (default: 30s).")
    private String timeout = "30s";

    @Option(
            names = "--serve",
            paramLabel = "SOCKET",
            hidden = true,
            description = "Socket for the Python client's Simulation class.")
    private @Nullable Path socket;

    Optional<Path> socket() {
        return Optional.ofNullable(socket);
    }

    String interpreter() {
        return interpreter;
    }

    Duration timeout() {
        Duration limit = TradingOptions.duration("--timeout", timeout);
        if (limit.toSeconds() < 1) {
            throw refused("--timeout", timeout, "1s or more");
        }
        return limit;
    }

    int jobs() {
        if (jobs < 1 || jobs > MAX_JOBS) {
            throw refused("--jobs", jobs, "1 to " + MAX_JOBS);
        }
        return jobs;
    }

    /** Each combination of the parameters with each seed, or with the given one if there is no sweep over seeds. */
    List<PythonSweep.Case> cases(long seed) {
        List<Map<String, String>> combinations = List.of(Map.of());
        List<Long> allSeeds = seeds == null ? List.of(seed) : seeds(seeds);
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            String name = parameter.getKey();
            if (name.equals("seed")
                    || Arrays.stream(Measure.values())
                            .anyMatch(each -> each.column().equals(name))) {
                throw refused("--param", name, "a name other than seed or a metric name");
            }
            List<String> values = values("--param " + name, parameter.getValue());
            if ((long) combinations.size() * values.size() * allSeeds.size() > MAX_RUNS) {
                throw refused("--param " + name, parameter.getValue(), "a sweep of at most " + MAX_RUNS + " runs");
            }
            combinations = combinations.stream()
                    .flatMap(before -> values.stream().map(value -> with(before, name, value)))
                    .toList();
        }
        return combinations.stream()
                .flatMap(each -> allSeeds.stream().map(one -> new PythonSweep.Case(each, one)))
                .toList();
    }

    private static Map<String, String> with(Map<String, String> before, String name, String value) {
        Map<String, String> longer = new LinkedHashMap<>(before);
        longer.put(name, value);
        return longer;
    }

    private static List<Long> seeds(String text) {
        List<String> values = values("--seeds", text);
        if (!values.stream()
                .allMatch(value -> value.matches("-?\\d{1,19}")
                        && new BigDecimal(value).toBigInteger().bitLength() < Long.SIZE)) {
            throw refused("--seeds", text, "a list or a range of integers, such as 3,7 or 1..100");
        }
        return values.stream().map(Long::valueOf).distinct().toList();
    }

    /** A range includes both ends, and has the step 1 unless it names one. */
    private static List<String> values(String option, String text) {
        List<String> values = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                values.add(part);
                continue;
            }
            BigDecimal first = new BigDecimal(range.group(1));
            BigDecimal last = new BigDecimal(range.group(2));
            BigDecimal step = range.group(3) == null ? BigDecimal.ONE : new BigDecimal(range.group(3));
            BigDecimal room = step.multiply(BigDecimal.valueOf((long) MAX_RUNS - values.size()));
            if (step.signum() <= 0
                    || last.compareTo(first) < 0
                    || last.subtract(first).compareTo(room) >= 0) {
                throw refused(option, part, "an ascending range of at most " + MAX_RUNS + " values");
            }
            for (BigDecimal value = first; value.compareTo(last) <= 0; value = value.add(step)) {
                values.add(value.toPlainString());
            }
        }
        return values.stream().distinct().toList();
    }
}
