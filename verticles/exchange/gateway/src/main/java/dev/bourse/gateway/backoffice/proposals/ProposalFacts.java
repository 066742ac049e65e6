package dev.bourse.gateway.backoffice.proposals;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the state on which a call is judged, including what other gateways have changed. Runs on the gateway's context.
 */
final class ProposalFacts {
    /** The fields by which a request names one entry of a list. */
    private static final List<String> KEYS = List.of("symbol", "asset", "user", "name");

    private final Calls calls;
    private final ExchangeService exchange;

    ProposalFacts(Calls calls, ExchangeService exchange) {
        this.calls = calls;
        this.exchange = exchange;
    }

    /** The facts that the contract states for a call. */
    Future<JsonObject> stated(WorstCase worst, Request request) {
        JsonObject facts = new JsonObject();
        return worst.factsCall()
                .map(call -> calls.read(call, request).map(reply -> {
                    JsonObject answer = new JsonObject(reply.body().toBuffer());
                    worst.factFields().forEach(field -> copy(answer, field, request, facts));
                    return facts;
                }))
                .orElseGet(() -> Future.succeededFuture(facts));
    }

    /**
     * Also the state of the transfer that the request names, and the latest split of its shares, which changes what
     * each price and quantity means.
     */
    Future<JsonObject> all(Call call, WorstCase worst, Request request) {
        long transfer = transferId(call, request.parameters());
        boolean namesShares =
                named(request, "symbol").or(() -> named(request, "asset")).isPresent();
        return stated(worst, request)
                .compose(facts -> transfer == 0 && !namesShares
                        ? Future.succeededFuture(facts)
                        : exchange.synchronise().map(current -> withLedger(facts, transfer, request)));
    }

    /** The transfer that a call names in its path, or 0. */
    static long transferId(Call call, Parameters parameters) {
        return call == Call.CHANGE_TRANSFER || call == Call.CORRECT_TRANSFER
                ? parameters.id().positive()
                : 0;
    }

    private JsonObject withLedger(JsonObject facts, long transferId, Request request) {
        ReadModel model = exchange.model();
        Optional<Asset> asset = named(request, "asset")
                .flatMap(model::asset)
                .or(() -> named(request, "symbol").flatMap(model::instrument).map(ListedInstrument::base));
        if (transferId != 0) {
            Transfer transfer = model.transfers().get(transferId);
            long corrections = model.transfers().before(transfer.account(), Long.MAX_VALUE).stream()
                    .filter(other -> other.terms().correctedId() == transferId)
                    .count();
            facts.put("status", Fields.wireName(transfer.state())).put("corrections", corrections);
            asset = Optional.of(transfer.terms().asset());
        }
        asset.flatMap(model.actions()::latestSplit).ifPresent(sequence -> facts.put("latestSplit", sequence));
        return facts;
    }

    /** An object stands for all its fields, and a list for the entry that the request names. */
    private static void copy(JsonObject from, String path, Request request, JsonObject facts) {
        String[] steps = path.split("\\.", 2);
        Object value = from.getValue(steps[0]);
        if (steps.length == 2) {
            Stream<Object> parts = value instanceof JsonArray list
                    ? list.stream().filter(entry -> isNamed((JsonObject) entry, request))
                    : Stream.ofNullable(value);
            parts.forEach(part -> copy((JsonObject) part, steps[1], request, facts));
        } else if (value instanceof JsonObject fields) {
            facts.mergeIn(fields);
        } else if (from.containsKey(path)) {
            facts.put(path, value);
        }
    }

    private static boolean isNamed(JsonObject entry, Request request) {
        return KEYS.stream()
                .anyMatch(key -> named(request, key)
                        .filter(name -> name.equals(entry.getValue(key)))
                        .isPresent());
    }

    private static Optional<String> named(Request request, String key) {
        return Stream.of(request.parameters(), request.body())
                .filter(fields -> fields.has(key))
                .map(fields -> fields.get(key).string())
                .findFirst();
    }
}
