package dev.bourse.admin.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.users.PreferenceChange.Operation;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The page must merge as the gateway does, so its unit test reads the same examples. */
class PreferenceChangeTest {
    @TestFactory
    Stream<DynamicTest> changesOfItems() throws IOException {
        JsonObject examples = new JsonObject(Files.readString(Path.of("src/test/resources/preference-changes.json")));
        return examples.fieldNames().stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> check(examples.getJsonObject(name))));
    }

    private static void check(JsonObject example) {
        Map<String, Object> plain = example.getMap();
        PreferenceChange change = new PreferenceChange(
                Operation.valueOf(example.getString("operation").toUpperCase(Locale.ROOT)),
                List.of(example.getString("path").split("/")),
                plain.get("content"));

        assertThat(Json.encode(change.applyTo(plain.get("before")))).isEqualTo(Json.encode(plain.get("after")));
    }
}
