package dev.bourse.chaos;

import dev.bourse.chaos.HttpProbe.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares what the REST API returns with the result of {@code analyse} for the acknowledged bars. The index is left
 * out, because {@code analyse} writes no signals for it with these settings.
 */
final class BarChecker {
    /** Each column of {@code states.csv} with its field in the session of a state document. */
    private static final Map<String, String> SESSION = new TreeMap<>(Map.of(
            "last",
            "last",
            "previous_close",
            "previousClose",
            "session_open",
            "open",
            "session_high",
            "high",
            "session_low",
            "low",
            "session_volume",
            "volume",
            "session_vwap",
            "vwap"));

    private static final List<String> AVERAGES = List.of(
            "average_1m",
            "average_5m",
            "average_15m",
            "average_60m",
            "average_session",
            "exponential_short",
            "exponential_long");
    private static final List<String> CANDLE = List.of("start", "open", "high", "low", "close", "volume");
    private static final List<String> SIGNAL = List.of("symbol", "engine", "time", "sequence", "class", "strength");

    private final Map<String, JsonObject> states = new TreeMap<>();
    private final Map<String, List<String>> candles = new TreeMap<>();
    private final List<JsonObject> signals = new ArrayList<>();
    private final Predicate<String> lost;

    /**
     * @param folder the output of {@code analyse}
     * @param lost the symbols whose loss the operator has accepted
     */
    BarChecker(Path folder, Predicate<String> lost) throws IOException {
        this.lost = lost;
        read(folder.resolve("states.csv"), "time", state -> states.put(state.getString("symbol"), state));
        read(
                folder.resolve("signals.csv"),
                "time",
                signal -> signals.add(signal.put(
                        "strength",
                        new BigDecimal(signal.getString("strength"))
                                .movePointRight(4)
                                .longValue())));
        read(folder.resolve("bars.csv"), "start", bar -> {
            if (bar.getString("period").equals("5m")) {
                candles.computeIfAbsent(bar.getString("symbol"), symbol -> new ArrayList<>())
                        .add(row(bar, CANDLE));
            }
        });
    }

    /** A lost symbol only needs the latest price and candle, which prove that its partition works again. */
    List<String> compareStates(Function<String, Response> rest) {
        List<String> wrongStates = new ArrayList<>();
        List<String> wrongCandles = new ArrayList<>();
        states.forEach((symbol, state) -> {
            Response response = rest.apply("/states/" + symbol);
            JsonObject session = response.json().getJsonObject("session", JsonObject.of());
            String actual = row(session, SESSION.values()) + ","
                    + String.join(",", rows(response, "averages", List.of("price")));
            String expected = lost.test(symbol)
                    ? row(state, List.of("last"))
                    : row(state, SESSION.keySet()) + "," + row(state, AVERAGES);
            if (!(actual + ",").startsWith(expected + ",")) {
                wrongStates.add(symbol + " is " + (response.isOk() ? actual : response) + " instead of " + expected);
            }
            List<String> served = rows(rest.apply("/candles?period=5m&limit=1000&symbol=" + symbol), "candles", CANDLE);
            List<String> computed = candles.getOrDefault(symbol, List.of());
            if (lost.test(symbol) ? !served.contains(computed.getLast()) : !served.equals(computed)) {
                wrongCandles.add(
                        symbol + " has " + without(served, computed) + " instead of " + without(computed, served));
            }
        });
        return Stream.concat(
                        finding(wrongStates, "of " + states.size() + " states are wrong"),
                        finding(wrongCandles, "symbols have wrong candles"))
                .toList();
    }

    /** Until the cursor expires, even a lost symbol must get the right signals without a gap. */
    List<String> compareSignals(CursorConsumer consumer) {
        OptionalInt expiredAfter = consumer.expiredAfter();
        List<JsonObject> received = consumer.signals();
        Map<String, List<String>> expected = byStream(signals.stream());
        List<String> diverged = new ArrayList<>();
        byStream(received.stream().limit(expiredAfter.orElse(received.size()))).forEach((stream, rows) -> {
            if (Collections.indexOfSubList(expected.getOrDefault(stream, List.of()), rows) != 0) {
                diverged.add(stream);
            }
        });
        List<String> required = intactRows(signals);
        List<String> actual = intactRows(received);
        return Stream.of(
                        finding(without(required, actual), "of " + required.size() + " signals are missing"),
                        finding(without(actual, required), "signals are false or duplicated"),
                        finding(diverged, "signal streams diverged without a cursor error"))
                .flatMap(Function.identity())
                .toList();
    }

    private List<String> intactRows(List<JsonObject> all) {
        return all.stream()
                .filter(signal -> isCompared(signal) && !lost.test(signal.getString("symbol")))
                .map(signal -> row(signal, SIGNAL))
                .toList();
    }

    private static Map<String, List<String>> byStream(Stream<JsonObject> all) {
        return all.filter(BarChecker::isCompared)
                .collect(Collectors.groupingBy(
                        signal -> row(signal, List.of("symbol", "engine")),
                        Collectors.mapping(signal -> row(signal, SIGNAL), Collectors.toList())));
    }

    private static boolean isCompared(JsonObject row) {
        return !row.getString("symbol").startsWith("^");
    }

    /** Each of the distinct {@code others} cancels one row, so duplicates remain. */
    private static List<String> without(List<String> rows, List<String> others) {
        Set<String> unmatched = new HashSet<>(others);
        return rows.stream().filter(row -> !unmatched.remove(row)).toList();
    }

    private static Stream<String> finding(List<String> cases, String what) {
        return cases.isEmpty()
                ? Stream.empty()
                : Stream.of(cases.size() + " " + what + ": " + String.join("\n", cases));
    }

    private static List<String> rows(Response response, String array, List<String> fields) {
        return response.json().getJsonArray(array, JsonArray.of()).stream()
                .map(item -> row((JsonObject) item, fields))
                .toList();
    }

    private static String row(JsonObject object, Collection<String> fields) {
        return fields.stream()
                .map(field -> object.getString(field, ""))
                .map(value -> value.contains(".")
                        ? new BigDecimal(value).stripTrailingZeros().toPlainString()
                        : value)
                .collect(Collectors.joining(","));
    }

    /** Converts the time column from milliseconds to the API's microseconds. */
    private static void read(Path file, String time, Consumer<JsonObject> rows) throws IOException {
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            String[] header = reader.readLine().split(",", -1);
            reader.lines()
                    .map(line -> {
                        String[] values = line.split(",", header.length);
                        JsonObject row = new JsonObject();
                        IntStream.range(0, header.length).forEach(column -> row.put(header[column], values[column]));
                        return row.put(time, row.getString(time) + "000");
                    })
                    .filter(BarChecker::isCompared)
                    .forEach(rows);
        }
    }
}
