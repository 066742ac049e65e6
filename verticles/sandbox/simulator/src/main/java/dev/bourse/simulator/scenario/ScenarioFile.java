package dev.bourse.simulator.scenario;

import dev.bourse.platform.config.MarketFile;
import dev.bourse.platform.config.MarketFile.Entry;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdMix;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.crowd.ScenarioEvent;
import dev.bourse.simulator.crowd.ScenarioEvent.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a scenario with the sections {@code instruments}, {@code crowd} and {@code events}. Each may be left out. */
public final class ScenarioFile {
    private static final List<String> SECTIONS = List.of("instruments", "crowd", "events");
    private static final String CURRENCY = "USD";
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_EVENTS = 1_000;
    private static final int MAX_FAULTS = 20;
    private static final long MIN_TICKS = 100;
    private static final long MAX_TICKS = 100_000_000;
    private static final int MAX_ORDER_LOTS = 10_000;
    private static final String LINE = "[^\\p{Cntrl}]{1,200}";
    private static final String A_LINE = "a line of up to 200 characters";

    private final MarketFile file;
    private final List<String> faults;
    private final Extension<?> extension;
    private final Map<String, CrowdStock> stocks = new LinkedHashMap<>();

    /**
     * Reads what a scenario has beyond the crowd.
     *
     * @param <T> the whole scenario
     */
    @FunctionalInterface
    public interface Extension<T> {
        /** The names of its sections. */
        default List<String> sections() {
            return List.of();
        }

        /** The stocks of a scenario that names none. */
        default List<CrowdStock> usualStocks() {
            return CrowdScenario.standard(CrowdScenario.STANDARD_STOCKS).stocks();
        }

        /** The stock from which an instrument of this symbol takes currency, tick, lot and size of orders. */
        default Optional<CrowdStock> template(String symbol) {
            return Optional.empty();
        }

        /** Reads further fields of an instrument. */
        default FlowInstrument instrument(ScenarioFields fields, FlowInstrument plain) {
            return plain;
        }

        /** Reads further fields that change the whole stock. */
        default CrowdStock stock(ScenarioFields fields, CrowdStock read) {
            return read;
        }

        /** Reads its sections. The result is dropped if the file has a fault. */
        T complete(ScenarioFile file, CrowdScenario crowd);
    }

    private ScenarioFile(MarketFile file, List<String> faults, Extension<?> extension) {
        this.extension = extension;
        this.file = file;
        this.faults = faults;
    }

    /**
     * Reads a file. Blocks.
     *
     * @throws IllegalArgumentException with a line for each fault, which names file, line and reason
     */
    public static CrowdScenario read(Path path) {
        return read(path, (file, crowd) -> crowd);
    }

    /** Reads a file with further sections like {@link #read(Path)}. */
    public static <T> T read(Path path, Extension<T> extension) {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(path + " is too large for a scenario, the limit is 1 MiB");
            }
            return parse(path.toString(), new String(bytes, StandardCharsets.UTF_8), extension);
        } catch (IOException unreadable) {
            String reason = Files.exists(path) ? " cannot be read: " + unreadable.getMessage() : " does not exist";
            throw new IllegalArgumentException("the scenario " + path + reason, unreadable);
        }
    }

    /** Reads the text of a file like {@link #read}. */
    public static CrowdScenario parse(String name, String text) {
        return parse(name, text, (file, crowd) -> crowd);
    }

    /** Reads the text of a file with further sections. */
    public static <T> T parse(String name, String text, Extension<T> extension) {
        List<String> lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index)
                    .chars()
                    .anyMatch(each -> each == 0xFFFD || (each != '\t' && Character.isISOControl(each)))) {
                throw new IllegalArgumentException(name + ":" + (index + 1) + ": not valid UTF-8");
            }
        }
        List<String> faults = new ArrayList<>();
        List<String> sections =
                Stream.concat(SECTIONS.stream(), extension.sections().stream()).toList();
        Optional<T> scenario = MarketFile.parse(name, text, sections, faults::add)
                .map(parsed -> new ScenarioFile(parsed, faults, extension))
                .map(file -> extension.complete(file, file.scenario()));
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(faults.stream().limit(MAX_FAULTS).collect(Collectors.joining("\n"))
                    + (faults.size() > MAX_FAULTS ? "\nand " + (faults.size() - MAX_FAULTS) + " more errors" : ""));
        }
        return scenario.orElseThrow();
    }

    private CrowdScenario scenario() {
        if (file.sections().containsKey("instruments")) {
            items("instruments", 1, CrowdScenario.MAX_STOCKS).forEach(this::addStock);
        } else {
            extension.usualStocks().forEach(stock -> stocks.put(stock.symbol(), stock));
        }
        CrowdMix mix = Optional.ofNullable(file.sections().get("crowd"))
                .map(entry -> mix(new ScenarioFields(file::at, entry, "crowd", faults::add)))
                .orElse(CrowdMix.STANDARD);
        List<ScenarioEvent> events = new ArrayList<>();
        items("events", 0, MAX_EVENTS).forEach(fields -> event(fields).ifPresent(events::add));
        return new CrowdScenario(List.copyOf(stocks.values()), mix, events);
    }

    /** The name of the file. */
    public String name() {
        return file.name();
    }

    /** The sections as fields, for those that have a single value. */
    public ScenarioFields top() {
        return new ScenarioFields(file::at, new Entry(1, file.sections()), "the file", faults::add);
    }

    /** The entries of a section that is a list, none if it is left out. */
    public List<ScenarioFields> items(String section, int min, int max) {
        Entry entry = file.sections().get(section);
        if (entry == null) {
            return List.of();
        }
        Optional<List<Entry>> items = entry.items().filter(list -> list.size() >= min && list.size() <= max);
        if (items.isEmpty()) {
            faults.add(file.at(entry.line()) + section + " must be a list of " + min + " to " + max
                    + " entries, each starting with '-'");
        }
        return items.orElse(List.of()).stream()
                .map(item -> new ScenarioFields(file::at, item, "an entry of " + section, faults::add))
                .toList();
    }

    private void addStock(ScenarioFields fields) {
        fields.require("symbol", "price");
        Optional<String> given = fields.text(
                "symbol",
                "(?!USD$)[A-Za-z0-9][A-Za-z0-9._-]{0,15}",
                "1 to 16 letters, digits, '.', '_' or '-', but not USD");
        String symbol = given.orElse("");
        Optional<BigDecimal> price = fields.decimal("price", "0.000001", "10000000");
        Optional<CrowdStock> template = extension.template(symbol);
        FlowInstrument usual = template.map(CrowdStock::instrument)
                .orElse(new FlowInstrument(symbol, CURRENCY, new BigDecimal("0.01"), BigDecimal.ONE, 1, true));
        BigDecimal tick = fields.decimal("tick", "0.00000001", "1000").orElse(usual.tick());
        BigDecimal lot = fields.decimal("lot", "0.00000001", "1000000").orElse(usual.lot());
        long ticks = price.map(each -> steps(fields, "price", each, tick, MIN_TICKS, MAX_TICKS))
                .orElse(MIN_TICKS);
        long orderSize = fields.decimal("orderSize", "0.00000001", "10000000000")
                .map(size -> steps(fields, "orderSize", size, lot, 1, MAX_ORDER_LOTS))
                .or(() -> template.filter(_ -> lot.compareTo(usual.lot()) == 0).map(CrowdStock::orderSize))
                .orElse(CrowdStock.ORDER_SIZE);
        CrowdStock stock = new CrowdStock(
                extension.instrument(fields, new FlowInstrument(symbol, usual.currency(), tick, lot, ticks, true)),
                fields.text("name", LINE, A_LINE).orElse(symbol),
                fields.text("sector", LINE, A_LINE).orElse("Other"),
                fields.number("activity", CrowdStock.ACTIVITY, "0.001", "100"),
                fields.number("volatility", CrowdStock.VOLATILITY, "0.5", "50"),
                orderSize,
                fields.whole("levels", CrowdStock.LEVELS, 3, 100));
        stock = extension.stock(fields, stock);
        fields.refuseOthers();
        if (given.isPresent() && stocks.putIfAbsent(symbol, stock) != null) {
            fields.fault("symbol", symbol + " is listed more than once");
        }
    }

    private static long steps(
            ScenarioFields fields, String name, BigDecimal value, BigDecimal step, long min, long max) {
        BigDecimal count = value.divide(step, 0, RoundingMode.DOWN);
        if (value.remainder(step).signum() != 0 || count.longValue() < min || count.longValue() > max) {
            fields.fault(
                    name,
                    name + " must be " + min + " to " + max + " whole " + (name.equals("price") ? "ticks" : "lots")
                            + " of " + step.toPlainString() + ", but is " + value.toPlainString());
        }
        return count.longValue();
    }

    private static CrowdMix mix(ScenarioFields fields) {
        CrowdMix usual = CrowdMix.STANDARD;
        CrowdMix mix = new CrowdMix(
                fields.number("large", usual.large(), "0", "100"),
                fields.number("noise", usual.noise(), "0", "100"),
                fields.number("informed", usual.informed(), "0", "100"),
                fields.number("trend", usual.trend(), "0", "100"),
                fields.number("depth", usual.depth(), "0.1", "100"),
                fields.number("news", usual.news(), "0", "100"));
        fields.refuseOthers();
        if (mix.large() + mix.noise() < mix.weights() / 10 || mix.weights() == 0) {
            fields.fault(
                    "noise",
                    "large and noise must together be at least a tenth of all traders."
                            + " Market makers need them to offload their inventory");
        }
        return mix;
    }

    private Optional<ScenarioEvent> event(ScenarioFields fields) {
        fields.require("kind", "at");
        Optional<Kind> named = fields.value(
                "kind",
                "crash, squeeze, halt, news or earnings",
                text -> Arrays.stream(Kind.values())
                        .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(text))
                        .findFirst());
        return named.map(kind -> {
            int day = fields.whole("day", 1, 1, 1_000);
            Duration at = fields.duration("at", "0s", "24h");
            Duration length = Duration.ZERO;
            if (kind != Kind.NEWS && kind != Kind.EARNINGS) {
                fields.require("for");
                length = fields.duration("for", "1s", "24h");
            }
            double percent = percent(fields, kind);
            List<String> symbols = symbols(fields);
            String headline = fields.text("headline", LINE, A_LINE).orElse("");
            fields.refuseOthers();
            return new ScenarioEvent(kind, day, at, length, percent, symbols, headline);
        });
    }

    private static double percent(ScenarioFields fields, Kind kind) {
        if (kind != Kind.HALT) {
            fields.require("percent");
        }
        return switch (kind) {
            case HALT -> 0;
            case CRASH -> fields.number("percent", 0, "0.01", "90");
            case SQUEEZE -> fields.number("percent", 0, "0.01", "1000");
            case NEWS, EARNINGS -> fields.number("percent", 0, "-90", "1000");
        };
    }

    private List<String> symbols(ScenarioFields fields) {
        List<String> symbols = new ArrayList<>(fields.texts("symbols"));
        symbols.stream()
                .filter(symbol -> !stocks.containsKey(symbol))
                .forEach(symbol -> fields.fault(
                        "symbols",
                        "symbols must be instruments in the scenario, but include " + ScenarioFields.shown(symbol)));
        List<String> sectors =
                stocks.values().stream().map(CrowdStock::sector).distinct().toList();
        fields.value("sector", "one of " + sectors, text -> Optional.of(text).filter(sectors::contains))
                .ifPresent(sector -> stocks.values().stream()
                        .filter(stock -> stock.sector().equals(sector))
                        .forEach(stock -> symbols.add(stock.symbol())));
        return symbols.stream().distinct().toList();
    }
}
