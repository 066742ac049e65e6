package dev.bourse.sandbox.scenario;

import dev.bourse.dialect.Dialect;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.MarketFile;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.scenario.SandboxScenario.Terms;
import dev.bourse.sandbox.scenario.SandboxScenario.TraderSpec;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.scenario.ScenarioFields;
import dev.bourse.simulator.scenario.ScenarioFile;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the sections and fields of one scenario that only a sandbox has. */
final class SandboxSections implements ScenarioFile.Extension<SandboxScenario> {

    static final String ASSET = "[A-Za-z0-9][A-Za-z0-9._-]{0,15}";
    static final String AN_ASSET = "1 to 16 letters, digits, '.', '_' or '-'";

    private static final int MAX_TRADERS = 32;
    private static final int SHORTEST_KEY = 8;
    private static final int LONGEST_KEY = 64;
    private static final Instant EARLIEST = Instant.parse("1980-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("2100-01-01T00:00:00Z");
    /** These trade all the time. The other usual pairs follow them. */
    private static final String USUAL_INSTRUMENTS = """
            instruments:
              - {symbol: BTCUSDT, name: Bitcoin, sector: Coins, quote: USDT, price: 60000, lot: 0.00001,
                 orderSize: 0.05}
              - {symbol: ETHUSDT, name: Ether, sector: Coins, quote: USDT, price: 3000, lot: 0.0001,
                 orderSize: 0.5, activity: 0.5, levels: 25}
              - {symbol: AERO01, name: Aldervane Aerospace, sector: Aerospace, price: 100, activity: 0.2, levels: 13}
              - {symbol: BANK01, name: Isterwick Bancorp, sector: Banks, price: 40, activity: 0.1, levels: 13}
              - {symbol: TECH01, name: Draymere Photonics, sector: Technology, price: 250, activity: 0.1, levels: 13}
            """;

    private final VenuePairs pairs;
    private final UserBars bars;
    private final Map<String, Terms> terms;
    private final Set<String> names = new HashSet<>();
    private final Set<String> keys = new HashSet<>();

    SandboxSections(VenuePairs pairs, UserBars bars) {
        this.bars = bars;
        this.pairs = pairs;
        terms = new HashMap<>(pairs.terms());
    }

    @Override
    public List<String> sections() {
        return List.of("calendar", "start", "token", "rateLimits", "listenKeys", "traders");
    }

    @Override
    public List<CrowdStock> usualStocks() {
        if (!bars.equals(UserBars.NONE)) {
            return bars.stocks();
        }
        if (!pairs.equals(VenuePairs.USUAL)) {
            return pairs.stocks();
        }
        Map<String, CrowdStock> stocks = new LinkedHashMap<>();
        SandboxScenario.parse("the default instruments", USUAL_INSTRUMENTS)
                .crowd()
                .stocks()
                .forEach(stock -> stocks.put(stock.symbol(), stock));
        pairs.stocks().forEach(stock -> stocks.putIfAbsent(stock.symbol(), stock));
        return List.copyOf(stocks.values());
    }

    @Override
    public Optional<CrowdStock> template(String symbol) {
        return pairs.stock(symbol);
    }

    @Override
    public FlowInstrument instrument(ScenarioFields fields, FlowInstrument plain) {
        FlowInstrument instrument = new FlowInstrument(
                plain.symbol(),
                fields.text("quote", ASSET, AN_ASSET).orElse(plain.currency()),
                plain.tick(),
                plain.lot(),
                plain.referencePrice(),
                fields.text("bands", "true|false", "true or false")
                        .map(Boolean::valueOf)
                        .orElse(false));
        Terms ofPair = instrument.currency().equals(plain.currency()) ? terms.get(plain.symbol()) : null;
        terms.put(plain.symbol(), terms(fields, instrument, ofPair == null ? Terms.usual(instrument) : ofPair));
        return instrument;
    }

    @Override
    public CrowdStock stock(ScenarioFields fields, CrowdStock read) {
        if (!flag(fields, "usStock").orElse(false)) {
            return read;
        }
        Stream.of("tick", "lot", "quote", "feeAsset", "filters")
                .filter(fields::has)
                .forEach(name -> fields.fault(name, name + " is not allowed with usStock"));
        return UsStocks.of(read);
    }

    static Terms terms(ScenarioFields fields, FlowInstrument instrument, Terms usual) {
        return new Terms(
                fields.text("base", ASSET, AN_ASSET).orElse(usual.base()),
                fields.decimal("makerFeeBps", "-100", "10000").orElse(usual.makerFeeBps()),
                fields.decimal("takerFeeBps", "0", "10000").orElse(usual.takerFeeBps()),
                fields.text("feeAsset", "quote|received", "quote or received")
                        .map(name -> FeeAsset.valueOf(name.toUpperCase(Locale.ROOT)))
                        .orElse(usual.feeAsset()),
                fields.mapping("filters")
                        .map(filters -> PairFilters.read(filters, instrument))
                        .orElse(usual.filters()));
    }

    @Override
    public SandboxScenario complete(ScenarioFile file, CrowdScenario crowd) {
        ScenarioFields top = file.top();
        String calendar = top.value("calendar", "the name of a calendar, or a file", Optional::of)
                .orElse(TradingCalendar.CONTINUOUS);
        List<TraderSpec> traders = top.has("traders")
                ? file.items("traders", 1, MAX_TRADERS).stream()
                        .map(this::trader)
                        .toList()
                : Stream.of("alice", "bob")
                        .map(name -> new TraderSpec(
                                name, Optional.empty(), Optional.empty(), Optional.empty(), FaultScript.NONE))
                        .toList();
        if (top.has("instruments") && pairs.isNarrowed()) {
            top.fault("instruments", "instruments is not allowed with --symbols");
        }
        boolean hasBars = !bars.equals(UserBars.NONE);
        if (top.has("instruments") && hasBars) {
            top.fault("instruments", "instruments is not allowed with --bars");
        }
        boolean hasCrowd = top.has("crowd") || top.has("events");
        return new SandboxScenario(
                crowd,
                Map.copyOf(terms),
                CalendarOptions.of(calendar, Path.of(file.name()), fault -> top.fault("calendar", fault)),
                setting(calendar, file),
                start(top),
                credential(top, "token", SHORTEST_KEY),
                new Dialect.SandboxRules(
                        flag(top, "rateLimits").orElse(true),
                        flag(top, "listenKeys").orElse(false)),
                traders,
                hasCrowd || top.has("instruments") || top.has("calendar"),
                hasCrowd,
                !top.has("instruments") && pairs.equals(VenuePairs.USUAL) && !hasBars,
                bars);
    }

    private Optional<Instant> start(ScenarioFields top) {
        Optional<Instant> start =
                top.value("start", "a time from 1980 to 2099, such as 2025-01-06T15:00:00Z", SandboxSections::time);
        bars.firstStart()
                .filter(first -> start.filter(first::isAfter).isPresent())
                .ifPresent(first -> top.fault(
                        "start",
                        "start must be after the last bar (" + first + " or later), but is " + start.orElseThrow()));
        return start;
    }

    private static Optional<Boolean> flag(ScenarioFields fields, String name) {
        return fields.text(name, "true|false", "true or false").map(Boolean::valueOf);
    }

    /** The file of a calendar lies beside the scenario. */
    private static String setting(String calendar, ScenarioFile file) {
        Path beside =
                Path.of(file.name()).resolveSibling(calendar.lines().findFirst().orElse(""));
        return Files.isRegularFile(beside) ? beside.toString() : calendar;
    }

    private TraderSpec trader(ScenarioFields fields) {
        fields.require("name");
        Optional<String> name = fields.text(
                "name",
                "(?!operator$)[a-z][a-z0-9-]{2,31}",
                "3 to 32 lowercase letters, digits or '-', but not operator");
        Optional<String> key = credential(fields, "key", SHORTEST_KEY);
        if (name.isPresent() && !names.add(name.get())) {
            fields.fault("name", name.get() + " is listed twice, but trader names must be unique");
        }
        if (key.isPresent() && !keys.add(key.get())) {
            fields.fault("key", "another trader has the same key, but keys must be unique");
        }
        TraderSpec trader = new TraderSpec(
                name.orElse(""),
                key,
                credential(fields, "secret", LONGEST_KEY),
                fields.mapping("balances").map(SandboxSections::balances),
                faults(fields));
        fields.refuseOthers();
        return trader;
    }

    private static FaultScript faults(ScenarioFields fields) {
        try {
            return fields.entry("faults")
                    .map(entry -> FaultScript.of(plain(entry) instanceof Map<?, ?> given ? given : Map.of()))
                    .orElse(FaultScript.NONE);
        } catch (Problem refused) {
            fields.fault("faults", refused.detail());
            return FaultScript.NONE;
        }
    }

    /** Converts an entry to plain maps, lists and strings, without line numbers. */
    private static Object plain(MarketFile.Entry entry) {
        return entry.fields()
                .<Object>map(fields -> fields.keySet().stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> plain(Objects.requireNonNull(fields.get(name))))))
                .or(() -> entry.items()
                        .map(items -> items.stream().map(SandboxSections::plain).toList()))
                .orElseGet(() -> Objects.toString(entry.value(), ""));
    }

    private static Map<String, BigDecimal> balances(ScenarioFields fields) {
        Map<String, BigDecimal> balances = new TreeMap<>();
        fields.names()
                .forEach(asset ->
                        fields.decimal(asset, "0", "1000000000000").ifPresent(amount -> balances.put(asset, amount)));
        return balances;
    }

    /** Unlike other messages, this one does not repeat the value. */
    private static Optional<String> credential(ScenarioFields fields, String name, int shortest) {
        return fields.entry(name).flatMap(entry -> {
            if (entry.value() instanceof String text
                    && text.matches("[A-Za-z0-9_-]{" + shortest + "," + LONGEST_KEY + "}")) {
                return Optional.of(text);
            }
            String length = (shortest < LONGEST_KEY ? shortest + " to " : "") + LONGEST_KEY;
            fields.fault(name, name + " must be " + length + " letters, digits, '_' or '-'");
            return Optional.empty();
        });
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.parse(text)).filter(time -> !time.isBefore(EARLIEST) && time.isBefore(LATEST));
        } catch (DateTimeParseException noTime) {
            return Optional.empty();
        }
    }
}
