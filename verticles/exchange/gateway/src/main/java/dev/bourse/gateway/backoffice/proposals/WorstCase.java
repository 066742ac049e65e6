package dev.bourse.gateway.backoffice.proposals;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The worst that an operator can do with a call, from {@code x-worst-case} in the contract. The keys are explained in
 * docs/guides/add-a-rest-endpoint.md.
 *
 * @param can completes the sentence "This call can"
 * @param factsCall reads the state on which the call is judged
 * @param factFields the parts of its answer that count, as paths with dots
 * @param alone the cases in which one operator is enough, because they only stop harm
 */
record WorstCase(Harm harm, String can, Optional<Call> factsCall, List<String> factFields, List<JsonObject> alone) {
    private static final String OF_FACTS = "facts.";
    private static final JsonObject UNSTATED =
            JsonObject.of("harm", "loss", "can", "have consequences that have not been assessed");

    enum Harm {
        /** Nobody else is affected. */
        NONE,
        /** Something stops, but nobody gains money, shares or rights. */
        OUTAGE,
        /** A balance changes by a known amount, which counts against the approval limit. */
        BOOKING,
        /** Somebody can lose money or shares without a bound. */
        LOSS
    }

    /** The calls that can need a second operator. A change that states no worst case is one of them. */
    static Map<Call, WorstCase> ofGuardedCalls(Contract contract) {
        Map<Call, WorstCase> guarded = new EnumMap<>(Call.class);
        JsonObject paths = contract.document().getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            JsonObject methods = paths.getJsonObject(path);
            for (String method : methods.fieldNames()) {
                JsonObject operation = methods.getJsonObject(method);
                WorstCase worst = of(operation.getJsonObject("x-worst-case", UNSTATED));
                if (!method.equals("get") && (worst.harm() == Harm.BOOKING || worst.harm() == Harm.LOSS)) {
                    Call.of(operation.getString("operationId"))
                            .filter(call -> call.allows(Role.OPERATOR))
                            .ifPresent(call -> guarded.put(call, worst));
                }
            }
        }
        return guarded;
    }

    private static WorstCase of(JsonObject stated) {
        JsonObject facts = stated.getJsonObject("facts", new JsonObject());
        return new WorstCase(
                Harm.valueOf(stated.getString("harm").toUpperCase(Locale.ROOT)),
                stated.getString("can"),
                Call.of(facts.getString("call", "")),
                facts.getJsonArray("fields", new JsonArray()).stream()
                        .map(String.class::cast)
                        .toList(),
                stated.getJsonArray("alone", new JsonArray()).stream()
                        .map(JsonObject.class::cast)
                        .toList());
    }

    /** A case must name each field of the body, so that a new field needs approval. A missing fact fits no case. */
    boolean allowsAlone(Fields body, JsonObject facts) {
        return alone.stream()
                .anyMatch(rules -> rules.fieldNames().containsAll(body.asMap().keySet())
                        && rules.stream().allMatch(rule -> holds(rule.getKey(), rule.getValue(), body, facts)));
    }

    private static boolean holds(String name, Object rule, Fields body, JsonObject facts) {
        if (rule instanceof JsonArray allowed) {
            return allowed.contains(
                    name.startsWith(OF_FACTS)
                            ? facts.getValue(name.substring(OF_FACTS.length()))
                            : body.asMap().get(name));
        }
        if (rule.equals("any") || !body.asMap().containsKey(name)) {
            return true;
        }
        if (rule.equals("same")) {
            return String.valueOf(body.asMap().get(name)).equals(facts.getValue(name));
        }
        if (!(rule.equals("lower") || rule instanceof Number) || !facts.containsKey(name)) {
            return false;
        }
        // Null means no limit, both in the facts and in the body, unless the rule has a number for it.
        Object limit = facts.getValue(name) == null && rule instanceof Number ? rule : facts.getValue(name);
        return limit == null
                || (body.has(name) && body.get(name).decimal().compareTo(new BigDecimal(limit.toString())) <= 0);
    }
}
