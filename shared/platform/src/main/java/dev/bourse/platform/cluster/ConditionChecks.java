package dev.bourse.platform.cluster;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.http.SignalDocument;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Asks the owners of states and signals whether conditions were met. An owner that does not answer fails only its own
 * conditions.
 */
public final class ConditionChecks {
    /** The most conditions of one call. */
    public static final int MAX_CONDITIONS = 100;

    /** The address at which any web process answers the conditions of the type scan. */
    public static final String SCANS = "web.scans";

    /** A field that only the cluster's own processes add to such a condition: whose share of the work it uses. */
    public static final String OWNER = "owner";

    private static final long TIMEOUT_MILLIS = 2_000;
    private static final int MAX_SIGNALS = 200;

    private final Node node;
    private final Context context;

    private record Check(Instrument instrument, Api.MarketCondition condition, Api.ConditionResult result) {
        long fromMillis() {
            return Math.ceilDiv(
                    Math.max(
                            condition.startTime().orElse(0L),
                            condition.searchTime().orElse(0L)),
                    1_000);
        }
    }

    /** @param context calls this, and gets the answers */
    public ConditionChecks(Node node, Context context) {
        this.node = node;
        this.context = context;
    }

    /** One result for each condition. */
    public Future<List<Api.ConditionResult>> check(List<Api.MarketCondition> conditions) {
        return check(conditions, scans -> this.<JsonArray>ask(SCANS, JsonObject.of("conditions", scans)));
    }

    /** @param scanner answers the conditions of the type scan */
    public Future<List<Api.ConditionResult>> check(
            List<Api.MarketCondition> conditions, Function<JsonArray, Future<JsonArray>> scanner) {
        JsonArray scans = new JsonArray();
        conditions.stream().filter(ConditionChecks::isScan).forEach(scan -> scans.add(scan.json()));
        Future<JsonArray> scanned = scans.isEmpty() ? Future.succeededFuture(scans) : scanner.apply(scans);
        return checkInstruments(
                        conditions.stream().filter(each -> !isScan(each)).toList())
                .compose(others -> scanned.transform(answer -> {
                    List<Api.ConditionResult> results = new ArrayList<>();
                    int scan = 0;
                    for (Api.MarketCondition condition : conditions) {
                        if (!isScan(condition)) {
                            results.add(others.get(results.size() - scan));
                        } else if (answer.succeeded()) {
                            results.add(new Api.ConditionResult(answer.result().getJsonObject(scan++)));
                        } else {
                            results.add(new Api.ConditionResult().status("unavailable"));
                            scan++;
                        }
                    }
                    return Future.succeededFuture(results);
                }));
    }

    /** The version of each engine whose formula is published, by engine ID. */
    public Future<JsonObject> published() {
        return ask(Stage.SIGNALS.query(0), JsonObject.of("op", "published"));
    }

    private static boolean isScan(Api.MarketCondition condition) {
        return condition.type().equals("scan");
    }

    private Future<List<Api.ConditionResult>> checkInstruments(List<Api.MarketCondition> conditions) {
        Universe universe = node.instruments().universe();
        List<Api.ConditionResult> results = new ArrayList<>();
        Map<Integer, List<Check>> pricesByPartition = new HashMap<>();
        Map<Integer, List<Check>> signalsByInstrument = new HashMap<>();
        for (Api.MarketCondition condition : conditions) {
            Optional<Instrument> found = condition.symbol().flatMap(universe::bySymbol);
            Api.ConditionResult result =
                    new Api.ConditionResult().status(found.isPresent() ? "unavailable" : "unknown");
            results.add(found.isPresent() ? result : result.missing("symbol"));
            found.ifPresent(instrument -> {
                int id = instrument.id();
                List<Check> together = condition.type().equals("signal")
                        ? signalsByInstrument.computeIfAbsent(id, first -> new ArrayList<>())
                        : pricesByPartition.computeIfAbsent(node.partitions().of(id), first -> new ArrayList<>());
                together.add(new Check(instrument, condition, result.symbol(instrument.symbol())));
            });
        }
        List<Future<?>> answers = new ArrayList<>();
        pricesByPartition.forEach((partition, checks) -> answers.add(checkPrices(partition, checks)));
        signalsByInstrument.forEach((instrument, checks) -> answers.add(checkSignals(instrument, checks)));
        Future<JsonObject> engines = conditions.stream().anyMatch(ConditionChecks::namesSource)
                ? ask(Stage.SIGNALS.query(0), JsonObject.of("op", "engines"))
                : Future.succeededFuture(JsonObject.of());
        return Future.join(answers).transform(answered -> engines).transform(classes -> {
            for (int index = 0; index < conditions.size(); index++) {
                checkSource(conditions.get(index), results.get(index), classes);
            }
            return Future.succeededFuture(results);
        });
    }

    private static boolean namesSource(Api.MarketCondition condition) {
        return condition.engine().isPresent() || condition.class_().isPresent();
    }

    /** Checks that a condition's engine and class exist. A met condition stays met, even if its engine was removed. */
    private static void checkSource(
            Api.MarketCondition condition, Api.ConditionResult result, AsyncResult<JsonObject> engines) {
        if (!namesSource(condition) || result.status().equals("met")) {
            return;
        }
        if (engines.failed()) {
            result.status("unavailable").missing((String) null);
            return;
        }
        JsonObject classes = engines.result();
        Optional<String> engine = condition.engine();
        if (engine.isPresent() && !classes.containsKey(engine.get())) {
            missing(result, "engine", "No engine has the ID '" + engine.get() + "'", classes.fieldNames());
            return;
        }
        Set<String> named = engine.isPresent() ? Set.of(engine.get()) : classes.fieldNames();
        List<String> allowed = named.stream()
                .flatMap(id -> classes.getJsonArray(id).stream())
                .map(String::valueOf)
                .toList();
        Optional<String> signalClass = condition.class_();
        if (signalClass.isPresent() && !allowed.contains(signalClass.get())) {
            String subject =
                    engine.map(id -> "The engine " + id + " has no class '").orElse("No engine has the class '");
            missing(result, "class", subject + signalClass.get() + "'", allowed);
        }
    }

    private static void missing(Api.ConditionResult result, String field, String fault, Collection<String> allowed) {
        String choice = allowed.isEmpty() ? "" : ", expected one of " + String.join(", ", new TreeSet<>(allowed));
        result.status("unknown").missing(field).detail(fault + choice);
    }

    private Future<?> checkPrices(int partition, List<Check> checks) {
        JsonArray conditions = new JsonArray();
        checks.forEach(check -> conditions.add(check.condition()
                .json()
                .copy()
                .put("instrument", check.instrument().id())));
        return this.<JsonArray>ask(
                        Stage.STATES.query(partition), JsonObject.of("op", "check", "conditions", conditions))
                .andThen(answer -> {
                    for (int index = 0; answer.succeeded() && index < checks.size(); index++) {
                        checks.get(index)
                                .result()
                                .with(new Api.ConditionResult(answer.result().getJsonObject(index)));
                    }
                });
    }

    private Future<?> checkSignals(int instrument, List<Check> checks) {
        long from = checks.stream().mapToLong(Check::fromMillis).min().orElseThrow();
        JsonObject query = JsonObject.of("op", "recent", "instrument", instrument, "limit", MAX_SIGNALS, "from", from);
        return this.<SignalBatch>ask(Stage.SIGNALS.query(node.partitions().of(instrument)), query)
                .andThen(answer -> {
                    if (answer.succeeded()) {
                        checks.forEach(check -> search(check, answer.result().signals()));
                    }
                });
    }

    private static void search(Check check, List<Signal> oldestFirst) {
        long from = check.fromMillis();
        for (Signal signal : oldestFirst) {
            if (signal.cause().time() >= from && matches(check.condition(), signal)) {
                Api.Signal document = SignalDocument.of(signal);
                check.result().status("met").time(document.time()).signal(document);
                document.price().ifPresent(check.result()::price);
                return;
            }
        }
        long searched =
                oldestFirst.isEmpty() ? from : oldestFirst.getLast().cause().time();
        check.result().status("waiting").searchTime(Math.max(from, searched) * 1_000);
    }

    private static boolean matches(Api.MarketCondition condition, Signal signal) {
        return condition.engine().map(signal.source().engine()::equals).orElse(true)
                && condition.class_().map(signal.signalClass()::equals).orElse(!signal.neutral());
    }

    private <T> Future<T> ask(String address, JsonObject query) {
        return Future.future(answered -> node.vertx()
                .eventBus()
                .<T>request(address, query, new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS))
                .map(Message::body)
                .onComplete(answer -> context.runOnContext(back -> answered.handle(answer))));
    }
}
