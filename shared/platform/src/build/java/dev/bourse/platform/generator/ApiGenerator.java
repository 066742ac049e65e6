package dev.bourse.platform.generator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Generates Java from the contract: {@code Api} for JSON documents, {@code Body} and {@code Parameters} for request
 * fields, and {@code Call} for access rules. The arguments are the contract and the output directory.
 */
public final class ApiGenerator {
    /** The schemas of numbers that are written as texts. */
    private static final Set<String> DECIMALS = Set.of("DecimalText", "AnalysisDecimal");

    private static final String HEAD = """
        import io.vertx.core.json.JsonArray;
        import io.vertx.core.json.JsonObject;
        import java.math.BigDecimal;
        import java.util.List;
        import java.util.Optional;
        import org.jspecify.annotations.Nullable;

        /** The documents of the API, with the names that their schemas have in the contract. */
        public final class Api {
            private Api() {}
        """;

    private final Schema components;
    private final List<String> calls = new ArrayList<>();
    private final Map<String, Map<String, Integer>> bodies = new TreeMap<>();
    private final Map<String, Integer> parameters = new TreeMap<>();
    private final Map<String, Schema> schemas;
    private final Map<String, List<Field>> documents = new LinkedHashMap<>();

    /** A schema as the YAML parser has read it. */
    private record Schema(Map<?, ?> keywords) {
        Map<String, Schema> children(String keyword) {
            Map<String, Schema> children = new LinkedHashMap<>();
            child(keyword).keywords.forEach((name, each) -> children.put((String) name, new Schema((Map<?, ?>) each)));
            return children;
        }

        Schema child(String keyword) {
            return new Schema(keywords.get(keyword) instanceof Map<?, ?> child ? child : Map.of());
        }

        /** The values of a keyword that has one or a list of them. */
        List<?> values(String keyword) {
            return switch (keywords.get(keyword)) {
                case null -> List.of();
                case List<?> list -> list;
                case Object single -> List.of(single);
            };
        }

        /** The values of a keyword that an operation must declare. */
        List<?> required(String keyword) {
            if (values(keyword).isEmpty()) {
                throw new IllegalArgumentException(keywords.get("operationId") + " must declare " + keyword);
            }
            return values(keyword);
        }

        boolean has(String keyword) {
            return keywords.containsKey(keyword);
        }
    }

    private enum Kind {
        TEXT,
        DECIMAL,
        CHOICE,
        WHOLE,
        FLAG,
        DOCUMENT,
        LIST,
        OTHER
    }

    /**
     * The type of a field in Java.
     *
     * @param decoder a function from the JSON value, or from each item of a list, to the Java type
     */
    private record Type(Kind kind, String java, String decoder) {
        static Type cast(Kind kind, String java) {
            return new Type(kind, java, java + ".class::cast");
        }

        static Type document(String name) {
            return new Type(Kind.DOCUMENT, name, "value -> new " + name + "((JsonObject) value)");
        }
    }

    /** @param nullable whether the JSON value may be {@code null}, which is not the same as a missing field */
    private record Field(String name, Type type, boolean required, boolean nullable) {
        String method() {
            return identifier(name);
        }

        boolean takesNull() {
            return nullable || !required;
        }

        boolean fits(Field other) {
            return name.equals(other.name) && type.java.equals(other.type.java);
        }
    }

    private ApiGenerator(Schema components) {
        this.components = components;
        schemas = components.children("schemas");
    }

    /** Reads the contract and writes the classes. Fails if an operation has no access rules. */
    public static void main(String[] arguments) throws IOException {
        Schema contract = new Schema(
                new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(Path.of(arguments[0]))));
        ApiGenerator generator = new ApiGenerator(contract.child("components"));
        contract.children("paths").values().forEach(generator::collectOperations);
        Path root = Path.of(arguments[1]);
        write(root, "request", "Call", generator.callSource());
        write(root, "request", "Parameters", generator.parametersSource());
        write(root, "request", "Body", generator.bodySource());
        // Written last, because Maven skips the generator if this file is up to date.
        write(root, "api", "Api", generator.source());
    }

    private static void write(Path root, String directory, String name, String source) throws IOException {
        String head = "// Generated from openapi.yaml by ApiGenerator. Do not edit.\npackage dev.bourse.platform.";
        Path file = Files.createDirectories(root.resolve(directory)).resolve(name + ".java");
        Files.writeString(file, head + directory + ";\n\n" + source);
    }

    private void collectOperations(Schema path) {
        for (Object method : path.keywords.keySet()) {
            Schema operation = path.child((String) method);
            if (!(operation.keywords.get("operationId") instanceof String id)) {
                continue;
            }
            if (!path.has("x-group")) {
                List<?> scope = method.equals("get") && !operation.has("x-scope")
                        ? List.of("read")
                        : operation.required("x-scope");
                calls.add("%s(\"%s\", %s, %s)"
                        .formatted(
                                constant(id),
                                id,
                                constants("Scope.", scope),
                                constants("Role.", operation.required("x-roles"))));
            } else if (!operation.has("security")) {
                operation.required("x-roles");
            }
            for (Object each : operation.values("parameters")) {
                Schema parameter = resolve(new Schema((Map<?, ?>) each));
                parameters.merge(
                        (String) parameter.keywords.get("name"), maxSize(parameter.child("schema")), Math::max);
            }
            operation
                    .child("requestBody")
                    .children("content")
                    .values()
                    .forEach(content -> collectBody(capitalize(id), content.child("schema")));
        }
    }

    private void collectBody(String place, Schema schema) {
        String name = schema.keywords.get("$ref") instanceof String reference
                ? reference.split("/", -1)[3]
                : place;
        if (resolve(schema).has("items")) {
            collectBody(name + "Item", resolve(schema).child("items"));
        }
        resolve(schema).children("properties").forEach((field, property) -> {
            bodies.computeIfAbsent(name, _ -> new TreeMap<>()).put(field, maxSize(property));
            collectBody(name + capitalize(field), property);
        });
    }

    /** The maximum length of a string or an array, or 0 if the contract states none. */
    private int maxSize(Schema schema) {
        String keyword = resolve(schema).has("items") ? "maxItems" : "maxLength";
        return (schema.has(keyword) ? schema : resolve(schema)).keywords.get(keyword) instanceof Integer max ? max : 0;
    }

    private Schema resolve(Schema schema) {
        if (schema.keywords.get("$ref") instanceof String reference) {
            String[] parts = reference.split("/", -1);
            return resolve(components.child(parts[2]).child(parts[3]));
        }
        return schema;
    }

    private String callSource() {
        return """
            import dev.bourse.platform.access.Role;
            import dev.bourse.platform.access.Scope;
            import java.util.*;
            import java.util.stream.Collectors;

            /** The gateway's operations, each with the scope that an API key needs and the roles that may call it. */
            public enum Call {
                %s;

                private static final Map<String, Call> BY_OPERATION =
                        Arrays.stream(values()).collect(Collectors.toMap(Call::operation, call -> call));

                private final String operation;
                private final Scope scope;
                private final EnumSet<Role> roles;

                Call(String operation, Scope scope, Role first, Role... others) {
                    this.operation = operation;
                    this.scope = scope;
                    this.roles = EnumSet.of(first, others);
                }

                public static Optional<Call> of(String id) { return Optional.ofNullable(BY_OPERATION.get(id)); }
                public String operation() { return operation; }
                public Scope scope() { return scope; }
                public boolean allows(Role role) { return roles.contains(role); }
                public List<Role> roles() { return List.copyOf(roles); }
            }
            """.formatted(String.join(",\n    ", calls));
    }

    /** One class serves all operations, because most parameters are read by code that several operations share. */
    private String parametersSource() {
        String constants = parameters.keySet().stream()
                .map(name -> "    public static final String %s = \"%s\";\n".formatted(constant(name), name))
                .collect(Collectors.joining());
        return "public " + view("Parameters", parameters, constants);
    }

    private String bodySource() {
        StringBuilder source = new StringBuilder("public final class Body {\n    private Body() {}\n");
        bodies.forEach((name, fields) -> source.append(("\npublic static " + view(name, fields, "")).indent(4)));
        return source.append("}\n").toString();
    }

    private static String view(String name, Map<String, Integer> maxSizes, String constants) {
        StringBuilder source = new StringBuilder("final class " + name + " extends Fields {\n" + constants);
        source.append("    public %s(Fields fields) { super(fields.asMap()); }\n".formatted(name));
        maxSizes.forEach((field, max) -> source.append(
                "    public Field %s() { return get(\"%s\", %s); }\n".formatted(identifier(field), field, max)));
        return source.append("}\n").toString();
    }

    private static String constants(String prefix, List<?> names) {
        return names.stream().map(name -> prefix + constant((String) name)).collect(Collectors.joining(", "));
    }

    private static String constant(String name) {
        return name.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
    }

    private static String capitalize(String name) {
        return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    private static String identifier(String name) {
        return SourceVersion.isKeyword(name) ? name + "_" : name;
    }

    private String source() {
        schemas.forEach((name, schema) -> type(name, schema));
        StringBuilder source = new StringBuilder(HEAD);
        documents.forEach((name, fields) ->
                source.append('\n').append(document(name, fields).indent(4)));
        return source.append("}\n").toString();
    }

    /** @param name of the class if the schema is an object. One without a name is called after its place */
    private Type type(String name, Schema schema) {
        if (schema.keywords.get("$ref") instanceof String reference) {
            String target = reference.substring(reference.lastIndexOf('/') + 1);
            return DECIMALS.contains(target)
                    ? new Type(Kind.DECIMAL, "BigDecimal", "value -> new BigDecimal(value.toString())")
                    : type(target, schemas.get(target));
        }
        if (schema.has("properties")) {
            collect(name, schema);
            return Type.document(name);
        }
        List<?> types = schema.values("type");
        return switch (types.isEmpty() ? "" : (String) types.getFirst()) {
            case "string" -> Type.cast(schema.has("enum") ? Kind.CHOICE : Kind.TEXT, "String");
            case "integer" -> new Type(Kind.WHOLE, "Long", "value -> ((Number) value).longValue()");
            case "boolean" -> Type.cast(Kind.FLAG, "Boolean");
            case "number" -> Type.cast(Kind.OTHER, "Number");
            case "object" -> Type.cast(Kind.OTHER, "JsonObject");
            case "array" -> list(type(name + "Item", schema.child("items")));
            default -> Type.cast(Kind.OTHER, "Object");
        };
    }

    private static Type list(Type item) {
        return item.kind == Kind.LIST || item.kind == Kind.DECIMAL
                ? Type.cast(Kind.OTHER, "JsonArray")
                : new Type(Kind.LIST, "List<" + item.java + ">", item.decoder);
    }

    private void collect(String name, Schema object) {
        List<Field> fields = new ArrayList<>();
        if (documents.putIfAbsent(name, fields) == null) {
            object.children("properties").forEach((field, schema) -> {
                boolean nullable = resolve(schema).values("type").contains("null");
                boolean required = object.values("required").contains(field);
                fields.add(new Field(field, type(name + capitalize(field), schema), required, nullable));
            });
        }
    }

    private String document(String name, List<Field> fields) {
        StringBuilder methods = new StringBuilder();
        for (Field field : fields) {
            methods.append(setters(name, field)).append(getter(field));
        }
        documents.forEach((other, ofOther) -> {
            if (ofOther.stream().allMatch(each -> fields.stream().anyMatch(each::fits))) {
                methods.append(with(name, other));
            }
        });
        return """
            public static final class %1$s extends ApiDocument {
                public %1$s() {
                    super(new JsonObject());
                }

                /** A view of an object, which is neither checked nor copied. */
                public %1$s(JsonObject json) {
                    super(json);
                }
            %2$s}
            """.formatted(name, methods.toString().indent(4));
    }

    private static String setters(String document, Field field) {
        String nullable = field.takesNull() ? "@Nullable " : "";
        String plain = setter(document, field, nullable + field.type.java, "value");
        return switch (field.type.kind) {
            case DECIMAL ->
                setter(document, field, nullable + "String", "value")
                        + setter(document, field, nullable + "BigDecimal", "text(value)");
            case CHOICE -> plain + setter(document, field, nullable + "Enum<?>", "value");
            case WHOLE -> setter(document, field, "long", "value") + (field.takesNull() ? plain : "");
            case FLAG -> field.takesNull() ? plain : setter(document, field, "boolean", "value");
            case TEXT, DOCUMENT, LIST, OTHER -> plain;
        };
    }

    private static String setter(String document, Field field, String parameter, String value) {
        String put = field.required || field.nullable ? "put" : "putOptional";
        return """

            public %s %s(%s value) {
                %s("%s", %s);
                return this;
            }
            """.formatted(document, field.method(), parameter, put, field.name, value);
    }

    private static String getter(Field field) {
        Type type = field.type;
        boolean optional = field.takesNull() && type.kind != Kind.LIST;
        String result = switch (type.kind) {
            case WHOLE -> "long";
            case FLAG -> "boolean";
            default -> type.java;
        };
        String read = type.kind == Kind.LIST ? "list" : "required";
        return """

            public %s %s() {
                return %s("%s", %s);
            }
            """.formatted(
                        optional ? "Optional<" + type.java + ">" : result,
                        field.method(),
                        optional ? "optional" : read,
                        field.name,
                        type.decoder);
    }

    /** A document can take the values of another one, if it has all of that one's fields. */
    private static String with(String document, String other) {
        return """

            public %s with(%s fields) {
                json().mergeIn(fields.json());
                return this;
            }
            """.formatted(document, other);
    }
}
