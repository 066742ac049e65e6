package dev.bourse.platform.http;

import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Compares answers with the contract, fast enough for each call of a test. A generated client fails on a field that is
 * missing or has another type, and cannot read one that the contract does not describe. Thread-safe.
 */
public final class ContractAnswers {
    private final JsonObject document;
    private final Map<String, Pattern> templates = new LinkedHashMap<>();
    private final Map<JsonObject, Schema> schemas = new ConcurrentHashMap<>();

    public ContractAnswers(Contract contract) {
        document = contract.document();
        for (String template : document.getJsonObject("paths").fieldNames()) {
            templates.put(template, Pattern.compile(template.replaceAll("\\{\\w+}", "[^/]+")));
        }
    }

    /** Fails if the successful answer to a call is not as the contract says. */
    public void check(String method, String target, int status, Buffer body) {
        String path = target.replaceFirst("\\?.*", "");
        JsonObject paths = document.getJsonObject("paths");
        Optional<JsonObject> operation = templates.entrySet().stream()
                .filter(template -> template.getValue().matcher(path).matches())
                .map(Map.Entry::getKey)
                .min(Comparator.comparing(template -> template.contains("{")))
                .map(template -> paths.getJsonObject(template).getJsonObject(method.toLowerCase(Locale.ROOT)));
        if (status / 100 != 2 || !path.startsWith("/v1/") || operation.isEmpty()) {
            return;
        }
        JsonObject answer = operation.get().getJsonObject("responses").getJsonObject(String.valueOf(status));
        if (answer == null) {
            throw new AssertionError(method + " " + path + " has no status " + status + " in the contract");
        }
        JsonObject schema = answer.getJsonObject("content")
                .getJsonObject("application/json")
                .getJsonObject("schema");
        Problem fault = schemas.computeIfAbsent(schema, each -> Schema.of(document, each))
                .fault("", ExactJson.read(body));
        if (fault != null) {
            throw new AssertionError(
                    "The answer to " + method + " " + path + " breaks the contract: " + fault.detail());
        }
    }
}
