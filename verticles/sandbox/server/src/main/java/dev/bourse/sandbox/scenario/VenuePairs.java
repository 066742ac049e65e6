package dev.bourse.sandbox.scenario;

import dev.bourse.dialect.Dialects;
import dev.bourse.sandbox.scenario.SandboxScenario.Terms;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.scenario.ScenarioFields;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The pairs of a real venue, as a dialect describes them, with invented prices and a crowd for each. Immutable. */
public final class VenuePairs {
    /** The usual pairs of all dialects. */
    public static final VenuePairs USUAL = new VenuePairs(
            Dialects.ALL.stream().flatMap(each -> each.usualPairs().stream()).toList(),
            new Notes("the default pairs"),
            /* narrowed= */ false);

    private static final int MAX_BYTES = 64 << 20;
    private static final int MAX_PAIRS = 10_000;
    private static final int NAMED_IN_NOTE = 3;
    /** Up to this many pairs trade all the time. More of them do so on demand. */
    private static final int ALWAYS_ACTIVE = 10;

    private static final double ACTIVITY = 0.3;
    private static final double CROSS_VOLATILITY = 1;
    private static final int LEVELS = 20;
    /** In the quote asset. The crowd could not pay for the books of larger orders. */
    private static final double MAX_ORDER_VALUE = 50_000;

    private final Map<String, Pair> pairs = new LinkedHashMap<>();
    private final Map<String, CrowdStock> stocks = new LinkedHashMap<>();
    private final Notes notes;
    private final boolean narrowed;

    record Pair(String symbol, String quote, BigDecimal tick, BigDecimal lot, Terms terms) {
        /** The main pair of a coin is that against USDT, or else against other money. */
        static final Comparator<Pair> MAIN_FIRST = Comparator.comparing(
                        (Pair pair) -> !pair.quote().equals("USDT"))
                .thenComparing(pair -> !CoinPrices.isMoney(pair.quote()));

        /** The crowd cannot quote below the first ticks, nor pay for prices beyond the last. */
        private static final double MIN_TICKS = 2;

        private static final double MAX_TICKS = 1e10;

        String base() {
            return terms.base();
        }

        /** The lowest price that its filter allows. */
        double lowest() {
            return Math.max(MIN_TICKS * tick.doubleValue(), priceFilter("minPrice"));
        }

        double highest() {
            double max = priceFilter("maxPrice");
            return Math.max(lowest(), Math.min(MAX_TICKS * tick.doubleValue(), max == 0 ? Double.MAX_VALUE : max));
        }

        private double priceFilter(String field) {
            JsonObject filter = terms.filters().byType().getOrDefault("PRICE_FILTER", JsonObject.of());
            return Double.parseDouble(filter.getString(field, "0"));
        }
    }

    /** Collects the names of what is not listed or obeyed, by reason. */
    private static final class Notes implements BiConsumer<String, String> {
        private final String source;
        private final Map<String, Set<String>> names = new LinkedHashMap<>();

        Notes(String source) {
            this.source = source;
        }

        @Override
        public void accept(String reason, String name) {
            names.computeIfAbsent(reason, _ -> new LinkedHashSet<>()).add(ScenarioFields.shown(name));
        }

        List<String> lines() {
            return names.entrySet().stream()
                    .map(note -> source + ": " + note.getKey() + ": " + some(note.getValue()))
                    .toList();
        }
    }

    private VenuePairs(List<JsonObject> described, Notes notes, boolean narrowed) {
        this.notes = notes;
        this.narrowed = narrowed;
        described.forEach(this::add);
        CoinPrices prices = new CoinPrices(List.copyOf(pairs.values()));
        Map<String, Pair> mainPairs = pairs.values().stream()
                .filter(pair -> !CoinPrices.isMoney(pair.base()) && CoinPrices.isMoney(pair.quote()))
                .sorted(Pair.MAIN_FIRST)
                .collect(Collectors.toMap(Pair::base, pair -> pair, (first, _) -> first));
        pairs.forEach((symbol, pair) -> stocks.put(symbol, stock(pair, prices, cross(pair, mainPairs))));
    }

    /**
     * Reads a saved answer of a venue. Blocks.
     *
     * @param symbols the pairs to list, or none for all
     * @throws IllegalArgumentException if the file is no such answer, or lacks one of the symbols
     */
    public static VenuePairs read(Path file, Collection<String> symbols) {
        JsonObject answer = json(file);
        Notes notes = new Notes(file.toString());
        Predicate<String> wanted = symbol -> symbols.isEmpty() || symbols.contains(symbol);
        List<JsonObject> described = Dialects.ALL.stream()
                .flatMap(dialect -> dialect.readPairs(answer, wanted, notes).stream())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        file + " must be an exchangeInfo response with symbols and their filters, but is "
                                + ScenarioFields.shown(answer.getString("msg", answer.encode()))));
        if (described.size() > MAX_PAIRS) {
            throw new IllegalArgumentException(file + " must have at most " + MAX_PAIRS + " pairs, but has "
                    + described.size() + ". Choose some with --symbols");
        }
        VenuePairs read = new VenuePairs(described, notes, !symbols.isEmpty());
        List<String> missing =
                symbols.stream().filter(each -> !read.pairs.containsKey(each)).toList();
        if (read.pairs.isEmpty() || !missing.isEmpty()) {
            List<String> lines = new ArrayList<>(notes.lines());
            lines.addFirst(file + " has no pair " + (missing.isEmpty() ? "" : some(missing) + " ") + "to list");
            throw new IllegalArgumentException(String.join("\n", lines));
        }
        return read;
    }

    private static JsonObject json(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(file + " is too large: the maximum for --exchange-info is 64 MiB");
            }
            return new JsonObject(Buffer.buffer(bytes));
        } catch (DecodeException noObject) {
            throw new IllegalArgumentException(
                    file + " must be a complete JSON object, as returned by exchangeInfo", noObject);
        } catch (IOException unreadable) {
            String reason = Files.exists(file) ? " cannot be read: " + unreadable.getMessage() : " does not exist";
            throw new IllegalArgumentException("the exchange info " + file + reason, unreadable);
        }
    }

    /** Reads a pair as a scenario's instrument is read. One with a fault is left out. */
    private void add(JsonObject described) {
        String symbol = String.valueOf(described.getValue("symbol"));
        dropUnknownFilters(described.getJsonObject("filters"));
        List<String> faults = new ArrayList<>();
        ScenarioFields fields = ScenarioFields.of(described, faults::add);
        fields.require("symbol", "base", "quote", "tick", "lot");
        fields.text("symbol", SandboxSections.ASSET, SandboxSections.AN_ASSET);
        FlowInstrument instrument = new FlowInstrument(
                symbol,
                fields.text("quote", SandboxSections.ASSET, SandboxSections.AN_ASSET)
                        .orElse(""),
                step(fields.decimal("tick", "0.00000001", "1000")),
                step(fields.decimal("lot", "0.00000001", "1000000")),
                1,
                false);
        Terms terms = SandboxSections.terms(fields, instrument, Terms.usual(instrument));
        fields.refuseOthers();
        if (pairs.containsKey(symbol) || terms.base().equals(instrument.currency())) {
            faults.add("a pair must be listed once, with two different assets");
        }
        if (faults.isEmpty()) {
            pairs.put(symbol, new Pair(symbol, instrument.currency(), instrument.tick(), instrument.lot(), terms));
        } else {
            notes.accept("skipped because " + faults.getFirst().replaceFirst(", but is .*", ""), symbol);
        }
    }

    private static BigDecimal step(Optional<BigDecimal> given) {
        return new BigDecimal(given.orElse(BigDecimal.ONE).stripTrailingZeros().toPlainString());
    }

    /** Some clients save each filter with the fields of all others, which are then empty. */
    private void dropUnknownFilters(JsonObject filters) {
        for (String type : List.copyOf(filters.fieldNames())) {
            List<String> known = PairFilters.FIELDS.get(type);
            if (known == null) {
                filters.remove(type);
                notes.accept("ignored unsupported filters", type);
                continue;
            }
            JsonObject filter = filters.getJsonObject(type);
            for (String field : List.copyOf(filter.fieldNames())) {
                if (!known.contains(field)
                        && !String.valueOf(filter.remove(field)).matches("|0|false|null")) {
                    notes.accept("ignored unsupported filters", type + "." + field);
                }
            }
        }
    }

    /** Only the main pair of a coin has a course of its own. */
    private static Optional<CrowdStock.Cross> cross(Pair pair, Map<String, Pair> mainPairs) {
        Optional<String> base = Optional.ofNullable(mainPairs.get(pair.base())).map(Pair::symbol);
        Optional<String> quote =
                Optional.ofNullable(mainPairs.get(pair.quote())).map(Pair::symbol);
        boolean follows = base.map(main -> !main.equals(pair.symbol())).orElse(CoinPrices.isMoney(pair.base()));
        return follows ? Optional.of(new CrowdStock.Cross(base, quote)) : Optional.empty();
    }

    private CrowdStock stock(Pair pair, CoinPrices prices, Optional<CrowdStock.Cross> cross) {
        double price = prices.of(pair.base()) / prices.of(pair.quote());
        if (price < pair.lowest() || price > pair.highest()) {
            notes.accept("PRICE_FILTER makes prices inconsistent with other pairs", pair.symbol());
            price = CoinPrices.suggested(pair);
        }
        double value = Math.min(CoinPrices.usualOrder(pair.base()) / prices.of(pair.quote()), MAX_ORDER_VALUE);
        return new CrowdStock(
                new FlowInstrument(
                        pair.symbol(),
                        pair.quote(),
                        pair.tick(),
                        pair.lot(),
                        Math.round(price / pair.tick().doubleValue()),
                        false),
                pair.base() + "/" + pair.quote(),
                "Coins",
                ACTIVITY,
                cross.isPresent() ? CROSS_VOLATILITY : CrowdStock.VOLATILITY,
                Math.max(1, Math.round(value / price / pair.lot().doubleValue())),
                LEVELS,
                pairs.size() > ALWAYS_ACTIVE,
                cross);
    }

    static String some(Collection<String> names) {
        return names.stream().limit(NAMED_IN_NOTE).collect(Collectors.joining(", "))
                + (names.size() > NAMED_IN_NOTE ? " and " + (names.size() - NAMED_IN_NOTE) + " more" : "");
    }

    /** A line for each kind of thing in the file that is not listed or not obeyed. */
    public List<String> notes() {
        return notes.lines();
    }

    /** Whether the user has chosen among the pairs of the file. */
    boolean isNarrowed() {
        return narrowed;
    }

    List<CrowdStock> stocks() {
        return List.copyOf(stocks.values());
    }

    Optional<CrowdStock> stock(String symbol) {
        return Optional.ofNullable(stocks.get(symbol));
    }

    /** By symbol. */
    Map<String, Terms> terms() {
        return pairs.values().stream().collect(Collectors.toMap(Pair::symbol, Pair::terms));
    }
}
