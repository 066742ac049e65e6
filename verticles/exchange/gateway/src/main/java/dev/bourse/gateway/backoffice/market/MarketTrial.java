package dev.bourse.gateway.backoffice.market;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.gateway.backoffice.market.MarketDefinition.Listing;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.config.MarketFile;
import dev.bourse.platform.config.MarketFile.Entry;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Schema;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Fields;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tries a market file on a new core in memory, before the real one sees any of it. Each value is checked by the
 * contract, the API's request readers and the core, so the file needs no validation of its own. A field with a fault is
 * left out and the trial goes on, to find all faults at once.
 */
final class MarketTrial {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}(\\.\\d{1,20})?");
    private static final String APPROVAL_LIMIT = "approvalLimit";
    private static final String LIMITS = "limits";
    private static final String BOUNDS = "bounds";
    private static final String DURATIONS = "durations";
    private static final String MARGIN = "margin";
    private static final String PRICE_BAND = "priceBand";

    private final JsonObject contract = Contract.readAll();
    private final ExchangeDriver driver = new ExchangeDriver(1, () -> 1, this::onOutput);
    private final ReadModel model = new ReadModel(new ReadModel.Bounds(1, 1), event -> {});
    private final Commands commands = new Commands();
    private final List<Listing> listings = new ArrayList<>();
    private final List<byte[]> applied = new ArrayList<>();
    private final List<Problem> rejections = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    /** The line of each listing by its kind and symbol, also if it has faults. */
    private final Map<String, Integer> lines = new HashMap<>();

    private record Fault(int line, String text) {}

    /** Only a simulated core accepts margin terms. The declaration is not one of the file's commands. */
    private MarketTrial() {
        driver.send(commands.declareMarket(true));
    }

    /**
     * The result of a file, empty if it has faults.
     *
     * @param faults receives each fault with its place, in the order of the lines
     */
    static Optional<MarketDefinition> of(MarketFile file, Consumer<String> faults) {
        MarketTrial trial = new MarketTrial();
        trial.items(file, "assets").forEach(trial::asset);
        trial.items(file, "instruments").forEach(trial::instrument);
        trial.faults.sort(Comparator.comparingInt(Fault::line));
        trial.faults.forEach(fault -> faults.accept(file.at(fault.line()) + fault.text()));
        return trial.faults.isEmpty()
                ? Optional.of(new MarketDefinition(file, trial.listings, trial.applied))
                : Optional.empty();
    }

    private List<Entry> items(MarketFile file, String section) {
        Entry entry = file.sections().get(section);
        if (entry == null || entry.value() == null) {
            return List.of();
        }
        if (entry.items().isEmpty()) {
            faults.add(new Fault(entry.line(), section + " must be a list, with each entry starting with -"));
        }
        return entry.items().orElse(List.of());
    }

    private void asset(Entry entry) {
        Section asset = new Section(label(Listed.Kind.ASSET, entry), entry, "Asset", List.of(APPROVAL_LIMIT));
        boolean listed =
                isNew(asset) && asset.attempt(fields -> apply(MarketCalls.addAsset(commands, new Body.Asset(fields))));
        Entry amount = asset.entries.get(APPROVAL_LIMIT);
        if (amount != null) {
            Entry asBody = new Entry(amount.line(), Map.of("amount", amount));
            asset.rules(APPROVAL_LIMIT, asBody, "ApprovalLimit", listed, body -> {
                Asset added = model.asset(asset.symbol()).orElseThrow();
                return commands.setApprovalLimit(added.id(), added.step().count(new Body.ApprovalLimit(body).amount()));
            });
        }
        keep(Listed.Kind.ASSET, asset);
    }

    private void instrument(Entry entry) {
        Section body = new Section(
                label(Listed.Kind.INSTRUMENT, entry),
                entry,
                "NewInstrument",
                List.of(LIMITS, BOUNDS, PRICE_BAND, DURATIONS, MARGIN));
        for (String side : List.of("base", "quote")) {
            if (body.values.get(side) instanceof String symbol
                    && model.asset(symbol).isEmpty()) {
                // An asset with faults has been reported already.
                if (!lines.containsKey("asset " + symbol)) {
                    body.fault(side, side + " must be one of the file's assets, but is " + symbol);
                }
                body.values.remove(side);
            }
        }
        boolean listed = isNew(body) && body.attempt(this::list);
        body.rules(
                LIMITS,
                body.entries.get(LIMITS),
                "Limits",
                listed,
                limits -> RuleCalls.limits(commands, model.listed(body.symbol()), limits));
        body.rules(
                PRICE_BAND,
                body.entries.get(PRICE_BAND),
                "PriceBand",
                listed,
                band -> RuleCalls.priceBand(commands, model.listed(body.symbol()), band));
        body.rules(
                BOUNDS,
                body.entries.get(BOUNDS),
                "Bounds",
                listed,
                bounds -> RuleCalls.bounds(commands, model.listed(body.symbol()), bounds));
        body.rules(
                DURATIONS,
                body.entries.get(DURATIONS),
                "Durations",
                listed,
                durations -> InterruptionCalls.durations(commands, model.listed(body.symbol()), durations));
        margin(body, listed);
        keep(Listed.Kind.INSTRUMENT, body);
    }

    /** The rates depend on each other, so they are tried together. */
    private void margin(Section instrument, boolean listed) {
        Entry entry = instrument.entries.get(MARGIN);
        if (entry != null) {
            Section terms = new Section(instrument.label + ", " + MARGIN, entry, "MarginTerms", List.of());
            instrument.named.addAll(terms.named);
            if (listed) {
                terms.attempt(
                        fields -> apply(RuleCalls.marginTerms(commands, model.listed(instrument.symbol()), fields)));
            }
        }
    }

    private void list(Fields fields) {
        var body = new Body.NewInstrument(fields);
        NewInstrument terms = NewInstrument.of(body, model);
        // The instrument already exists if this is a retry after one of the later commands was rejected.
        if (model.instrument(terms.symbol()).isEmpty()) {
            apply(commands.addInstrument(terms));
        }
        ListedInstrument instrument = model.listed(terms.symbol());
        apply(commands.setFees(instrument.id(), terms));
        apply(commands.setMatchingPolicy(instrument.id(), NewInstrument.matchingPolicy(body.matchingPolicy())));
        apply(RuleCalls.priceBand(commands, instrument, fields));
    }

    private boolean isNew(Section body) {
        Integer first = body.values.containsKey("symbol") ? lines.putIfAbsent(body.label, body.line) : null;
        if (first != null) {
            body.fault("symbol", "the symbol is already defined on line " + first);
        }
        return first == null;
    }

    private void keep(Listed.Kind kind, Section body) {
        if (faults.isEmpty()) {
            Listed wanted = Listed.find(model, kind, body.symbol()).orElseThrow();
            listings.add(new Listing(kind, body.symbol(), body.line, body.values, wanted, body.named));
        }
    }

    private static String label(Listed.Kind kind, Entry entry) {
        return Fields.wireName(kind)
                + entry.fields()
                        .map(fields -> fields.get("symbol"))
                        .map(symbol -> symbol.value() instanceof String text ? " " + text : "")
                        .orElse("");
    }

    /** Fails with the error that the API has for the core's rejection. */
    private void apply(byte[] command) {
        rejections.clear();
        driver.send(command);
        if (!rejections.isEmpty()) {
            throw rejections.getFirst();
        }
        applied.add(command);
    }

    private void onOutput(DirectBuffer buffer, int offset, int length) {
        model.onOutput(buffer, offset, length);
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == RejectedDecoder.TEMPLATE_ID) {
            rejections.add(Rejections.problem(new RejectedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .reason()));
        }
    }

    /** A mapping of the file as the body of a call. It has the values that the contract allows. */
    private final class Section {
        final String label;
        final int line;
        final Map<String, Entry> entries;
        final Map<String, @Nullable Object> values = new LinkedHashMap<>();
        final Set<String> named = new HashSet<>();
        private final List<String> required;

        /**
         * @param schema the name of the body's schema in the contract
         * @param nested further fields, which are bodies of other calls
         */
        Section(String label, Entry entry, String schema, List<String> nested) {
            this.label = label;
            line = entry.line();
            entries = entry.fields().orElse(Map.of());
            JsonObject described = contract.getJsonObject("components")
                    .getJsonObject("schemas")
                    .getJsonObject(schema);
            JsonObject properties = described.getJsonObject("properties");
            required = described.containsKey("required")
                    ? described.getJsonArray("required").stream()
                            .map(String::valueOf)
                            .toList()
                    : List.of();
            Set<String> allowed = new LinkedHashSet<>(properties.fieldNames());
            allowed.addAll(nested);
            if (entry.fields().isEmpty()) {
                fault("", "has no fields, expected any of " + allowed);
                return;
            }
            entries.forEach((name, field) -> {
                if (properties.containsKey(name)) {
                    read(name, field, Schema.of(contract, properties.getJsonObject(name)));
                } else if (!nested.contains(name)) {
                    fault(name, "The field " + name + " is unknown, expected one of " + allowed);
                }
            });
            required.stream()
                    .filter(name -> !entries.containsKey(name))
                    .forEach(name -> fault(name, name + " is missing, the required fields are " + required));
        }

        /** YAML does not say whether a value is a number, a flag or a text, so the schema decides. */
        private void read(String name, Entry field, Schema schema) {
            if (field.fields().isPresent() || field.items().isPresent()) {
                fault(name, name + " must have one value, but has several");
                return;
            }
            Object value = field.value();
            if (value instanceof String text
                    && !schema.admits(text)
                    && NUMBER.matcher(text).matches()) {
                value = new BigDecimal(text);
            } else if (value instanceof String text && !schema.admits(text) && text.matches("true|false")) {
                value = Boolean.valueOf(text);
            }
            Problem fault = schema.fault(name, value);
            if (fault == null) {
                values.put(name, value);
                named.add(name);
            } else {
                fault(name, fault.detail());
            }
        }

        String symbol() {
            return String.valueOf(values.get("symbol"));
        }

        /** Tries the call, and again without each optional field that has a fault. Returns true if it succeeds. */
        boolean attempt(Consumer<Fields> call) {
            while (values.keySet().containsAll(required)) {
                try {
                    call.accept(new Fields(values));
                    return true;
                } catch (Problem problem) {
                    String field = Objects.requireNonNullElse(problem.field(), "");
                    fault(field, problem.detail());
                    if (!values.keySet().remove(field)) {
                        break;
                    }
                }
            }
            return false;
        }

        /** Reads a nested body. If the asset or instrument was listed, also tries each field as a command. */
        void rules(
                String name, @Nullable Entry entry, String schema, boolean listed, Function<Fields, byte[]> command) {
            if (entry == null) {
                return;
            }
            Section rules = new Section(label + ", " + name, entry, schema, List.of());
            rules.values.forEach((field, value) -> {
                try {
                    if (!named.add(field)) {
                        rules.fault(field, field + " is specified more than once");
                    } else if (listed) {
                        apply(command.apply(new Fields(Collections.singletonMap(field, value))));
                    }
                } catch (Problem problem) {
                    rules.fault(field, problem.detail());
                }
            });
        }

        void fault(String field, String text) {
            Entry entry = entries.get(field);
            faults.add(new Fault(entry == null ? line : entry.line(), label + ": " + text));
        }
    }
}
