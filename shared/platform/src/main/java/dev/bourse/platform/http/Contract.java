package dev.bourse.platform.http;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * The contract of an API, from {@code openapi.yaml} and {@code asyncapi.yaml}. It checks the requests of HTTP and
 * WebSocket clients. It rejects parameters and fields that are unknown, missing, null or not allowed, and a body that
 * the operation does not take. A misspelt filter therefore never widens a request. Thread-safe.
 */
public final class Contract {
    private static final String JSON = "application/json";
    private static final Pattern SEGMENT = Pattern.compile("(?:[\\w.~-]|%\\p{XDigit}{2})+");

    /** The parsed contract. The groups of a process share it, because YAML is slow to read. */
    private static @Nullable JsonObject parsed;

    private static @Nullable AsyncApi sockets;

    private final JsonObject document;
    private final Map<String, Operation> operations = new LinkedHashMap<>();
    private final Map<String, Schema> messages;

    /**
     * An operation of the contract.
     *
     * @param id its {@code operationId}
     * @param method the HTTP method
     * @param path with the names of parameters in braces
     * @param parameters schemas of the path and query parameters, by name
     * @param required names of the required parameters
     * @param body schema of the body, null if the operation takes none
     * @param bodyRequired whether the operation needs a body
     * @param asksForCode whether it has {@code x-second-factor: true}
     * @param roles its {@code x-roles}
     */
    record Operation(
            String id,
            String method,
            String path,
            Map<String, Schema> parameters,
            Set<String> required,
            @Nullable Schema body,
            boolean bodyRequired,
            boolean asksForCode,
            List<String> roles) {}

    /** The contract of an API without a WebSocket. */
    public Contract(JsonObject document) {
        this(document, Map.of());
    }

    /** @param messages the schemas of the messages that clients of its WebSocket can send, by their type */
    public Contract(JsonObject document, Map<String, Schema> messages) {
        this.document = document;
        this.messages = messages;
        JsonObject paths = document.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            JsonObject methods = paths.getJsonObject(path);
            for (String method : methods.fieldNames()) {
                Operation operation = operation(method, path, methods.getJsonObject(method));
                operations.put(operation.id(), operation);
            }
        }
    }

    /**
     * Reads the contract of a group. Fails if the file is missing or invalid.
     *
     * @param group the group that answers the calls, such as {@code gateway}
     */
    public static Future<Contract> read(Vertx vertx, String group) {
        return readAll(vertx).map(all -> of(all, group));
    }

    /** Reads the contract of all groups as JSON. Callers must not change it. */
    public static Future<JsonObject> readAll(Vertx vertx) {
        return vertx.executeBlocking(Contract::readAll, false);
    }

    /** As {@link #readAll(Vertx)}, and blocks the first time. */
    public static synchronized JsonObject readAll() {
        if (parsed == null) {
            JsonObject calls = readYaml("/api/openapi.yaml");
            describeAccess(calls.getJsonObject("paths"));
            sockets = new AsyncApi(readYaml("/api/asyncapi.yaml"), calls);
            parsed = calls;
        }
        return parsed;
    }

    /** Starts each description with the access rules, because most OpenAPI viewers hide extensions. */
    private static void describeAccess(JsonObject paths) {
        for (String path : paths.fieldNames()) {
            for (Map.Entry<String, Object> method : paths.getJsonObject(path)) {
                if (method.getValue() instanceof JsonObject operation && operation.containsKey("x-roles")) {
                    List<String> roles = roles(operation);
                    String keys =
                            "credentials".equals(operation.getString("x-scope")) ? "API keys are not accepted. " : "";
                    String access = roles.contains("public")
                            ? "No login needed. "
                            : "Roles: " + String.join(", ", roles) + ". " + keys;
                    operation.put("description", (access + operation.getString("description", "")).strip());
                }
            }
        }
    }

    private static List<String> roles(JsonObject operation) {
        return operation.getJsonArray("x-roles", new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }

    /** Reads a contract from the class path. Blocks. */
    public static JsonObject readYaml(String resource) {
        try (InputStream in = Contract.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException(resource + " is missing from the class path");
            }
            Map<String, Object> fields = new Yaml(new SafeConstructor(new LoaderOptions())).load(in);
            return new JsonObject(new JsonObject(fields).encode());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The contract of all WebSockets. It is known once {@link #readAll} has succeeded. */
    public static synchronized AsyncApi sockets() {
        return Objects.requireNonNull(sockets, "the contract has not been read");
    }

    /** The part of the result of {@link #readAll} whose calls and messages a group answers. */
    public static Contract of(JsonObject all, String group) {
        JsonObject part = all.copy();
        JsonObject paths = part.getJsonObject("paths");
        for (String path : List.copyOf(paths.fieldNames())) {
            JsonObject item = paths.getJsonObject(path);
            item.remove("servers");
            if (!group.equals(Objects.requireNonNullElse(item.remove("x-group"), "gateway"))) {
                paths.remove(path);
            }
        }
        return new Contract(part, sockets().requestsOf(group));
    }

    /** The whole contract as JSON. */
    public JsonObject document() {
        return document;
    }

    /** The ids of all operations. */
    public Set<String> ids() {
        return operations.keySet();
    }

    /**
     * The operation that a method and a path resolve to.
     *
     * @param parameters the decoded parameters of the path, in a map that {@link #check} can change
     */
    public record Target(String operation, Map<String, @Nullable Object> parameters) {}

    /** Finds the operation for a method in upper case and a path without a query. Empty if there is none. */
    public Optional<Target> target(String method, String path) {
        return operations.values().stream()
                .filter(operation -> operation.method().equalsIgnoreCase(method))
                .flatMap(operation -> target(operation, path.split("/", -1)).stream())
                // A literal segment takes precedence over a parameter.
                .min(Comparator.comparingInt(found -> found.parameters().size()));
    }

    private static Optional<Target> target(Operation operation, String[] segments) {
        String[] pattern = operation.path().split("/", -1);
        if (pattern.length != segments.length) {
            return Optional.empty();
        }
        Map<String, @Nullable Object> parameters = new LinkedHashMap<>();
        for (int i = 0; i < pattern.length; i++) {
            if (pattern[i].startsWith("{") && SEGMENT.matcher(segments[i]).matches()) {
                String name = pattern[i].substring(1, pattern[i].length() - 1);
                parameters.put(name, URLDecoder.decode(segments[i], StandardCharsets.UTF_8));
            } else if (pattern[i].startsWith("{") || !pattern[i].equals(segments[i])) {
                return Optional.empty();
            }
        }
        return Optional.of(new Target(operation.id(), parameters));
    }

    /** Whether an operation asks for a code of the caller's second factor. */
    public boolean asksForCode(String id) {
        Operation operation = operations.get(id);
        return operation != null && operation.asksForCode();
    }

    /** Rejects a role that is not among the operation's {@code x-roles}. */
    public void authorize(String id, Role role) {
        List<String> roles = Objects.requireNonNull(operations.get(id)).roles();
        if (!roles.contains(role.wireName())) {
            throw role.forbidden(roles);
        }
    }

    Collection<Operation> operations() {
        return operations.values();
    }

    /**
     * Checks a request against the contract. Times that are given as text, such as ISO 8601, are replaced by their
     * microseconds in the two maps.
     *
     * @param id id of the operation
     * @param parameters path and query parameters, as text or as JSON values
     * @param body fields of the body, null if there is none
     * @throws Problem that names the field at fault, its value and what is allowed
     */
    public void check(
            String id, Map<String, @Nullable Object> parameters, @Nullable Map<String, @Nullable Object> body) {
        Operation operation = operations.get(id);
        if (operation == null) {
            throw new IllegalStateException("the contract has no operation " + id);
        }
        checkParameters(operation, parameters);
        Schema schema = operation.body();
        if (schema == null) {
            if (body != null) {
                throw Problem.of(ErrorCode.UNEXPECTED_BODY, id + " does not accept a body");
            }
        } else if (body != null) {
            throwIfPresent(schema.fault("", schema.convert(body)));
        } else if (operation.bodyRequired()) {
            throw Problem.of(ErrorCode.MISSING_BODY, id + " requires a body");
        }
    }

    /** Checks a WebSocket client's message and returns its type. Fails like {@link #check}. */
    public String checkMessage(Map<String, @Nullable Object> message) {
        Object type = message.get("type");
        Schema schema = type == null ? null : messages.get(type.toString());
        if (type == null || schema == null) {
            throw Schema.invalid("type", type == null ? "missing" : Schema.brief(type), "one of " + messages.keySet());
        }
        throwIfPresent(schema.fault("", message));
        return type.toString();
    }

    private static void checkParameters(Operation operation, Map<String, @Nullable Object> parameters) {
        if (parameters.isEmpty() && operation.required().isEmpty()) {
            return;
        }
        String known = String.join(", ", operation.parameters().keySet());
        for (String name : parameters.keySet()) {
            if (!operation.parameters().containsKey(name)) {
                String shown = Schema.brief(name);
                throw Problem.of(
                                ErrorCode.UNKNOWN_PARAMETER,
                                "%s has no parameter %s, expected one of [%s]".formatted(operation.id(), shown, known))
                        .field(shown)
                        .allowed(known);
            }
        }
        for (String name : operation.required()) {
            if (!parameters.containsKey(name)) {
                throw Problem.of(ErrorCode.MISSING_PARAMETER, operation.id() + " requires the parameter " + name)
                        .field(name)
                        .allowed(known);
            }
        }
        for (Map.Entry<String, @Nullable Object> parameter : parameters.entrySet()) {
            Schema schema = Objects.requireNonNull(operation.parameters().get(parameter.getKey()));
            Object value = schema.convert(parameter.getValue());
            throwIfPresent(schema.parameterFault(parameter.getKey(), value));
            if (!Objects.equals(value, parameter.getValue())) {
                parameter.setValue(String.valueOf(value));
            }
        }
    }

    private static void throwIfPresent(@Nullable Problem fault) {
        if (fault != null) {
            throw fault;
        }
    }

    private Operation operation(String method, String path, JsonObject described) {
        Map<String, Schema> parameters = new LinkedHashMap<>();
        Set<String> required = new LinkedHashSet<>();
        JsonArray listed = described.getJsonArray("parameters", new JsonArray());
        for (int i = 0; i < listed.size(); i++) {
            JsonObject parameter = resolved(listed.getJsonObject(i));
            String name = parameter.getString("name");
            parameters.put(name, Schema.of(document, parameter.getJsonObject("schema")));
            if (parameter.getBoolean("required", false)) {
                required.add(name);
            }
        }
        JsonObject body = described.getJsonObject("requestBody");
        Schema schema = body == null
                ? null
                : Schema.of(
                        document,
                        body.getJsonObject("content").getJsonObject(JSON).getJsonObject("schema"));
        return new Operation(
                described.getString("operationId"),
                method.toUpperCase(Locale.ROOT),
                path,
                parameters,
                required,
                schema,
                body != null && body.getBoolean("required", false),
                described.getBoolean("x-second-factor", false),
                roles(described));
    }

    private JsonObject resolved(JsonObject parameter) {
        String reference = parameter.getString("$ref", "");
        return reference.isEmpty()
                ? parameter
                : document.getJsonObject("components")
                        .getJsonObject("parameters")
                        .getJsonObject(reference.substring(reference.lastIndexOf('/') + 1));
    }
}
