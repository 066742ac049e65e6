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
import javax.lang.model.SourceVersion;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Writes the class {@code Api}, which has a subclass of {@code ApiDocument} for each object among the schemas of the
 * contract. Its arguments are the contract and the file to write.
 */
public final class ApiGenerator {
    /** The schemas of numbers that are written as texts. */
    private static final Set<String> DECIMALS = Set.of("DecimalText", "AnalysisDecimal");

    private static final String HEAD = """
        // Generated from openapi.yaml by ApiGenerator. Do not edit.
        package dev.bourse.platform.api;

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
            return SourceVersion.isKeyword(name) ? name + "_" : name;
        }

        boolean takesNull() {
            return nullable || !required;
        }

        boolean fits(Field other) {
            return name.equals(other.name) && type.java.equals(other.type.java);
        }
    }

    private ApiGenerator(Map<String, Schema> schemas) {
        this.schemas = schemas;
    }

    /** Reads the contract, and writes the class. */
    public static void main(String[] arguments) throws IOException {
        Map<?, ?> contract =
                new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(Path.of(arguments[0])));
        String source =
                new ApiGenerator(new Schema(contract).child("components").children("schemas")).source();
        Path target = Path.of(arguments[1]);
        Files.createDirectories(target.getParent());
        Files.writeString(target, source);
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
                String place = name + field.substring(0, 1).toUpperCase(Locale.ROOT) + field.substring(1);
                boolean required = object.values("required").contains(field);
                fields.add(new Field(field, type(place, schema), required, isNullable(schema)));
            });
        }
    }

    private boolean isNullable(Schema schema) {
        return schema.keywords.get("$ref") instanceof String reference
                ? isNullable(schemas.get(reference.substring(reference.lastIndexOf('/') + 1)))
                : schema.values("type").contains("null");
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
