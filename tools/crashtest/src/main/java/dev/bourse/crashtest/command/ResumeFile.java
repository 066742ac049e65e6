package dev.bourse.crashtest.command;

import dev.bourse.crashtest.search.SearchAgenda.Step;
import dev.bourse.crashtest.search.SearchCheckpoint;
import dev.bourse.crashtest.search.SearchCheckpoint.Fate;
import dev.bourse.sandbox.fault.FaultScript;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The file from which {@code --resume} continues a search.
 *
 * @param search a hash of the program and the options that define the search, which may contain keys
 */
record ResumeFile(Path file, int search) {
    void write(SearchCheckpoint checkpoint, UnaryOperator<String> mask) throws IOException {
        List<JsonObject> pending = checkpoint.pending().stream()
                .map(step -> JsonObject.of(
                        "name", step.name(), "seed", step.seed(), "faults", new FaultScript(step.faults()).write()))
                .toList();
        JsonObject done = new JsonObject();
        checkpoint.done().forEach((name, fate) -> done.put(name, fate.name()));
        JsonObject json = JsonObject.of("search", search)
                .put("done", done)
                .put("met", List.copyOf(checkpoint.met()))
                .put("pending", pending)
                .put("findings", checkpoint.findings().stream().map(mask).toList());
        Files.writeString(file, json.encodePrettily());
    }

    /** Throws {@link IllegalArgumentException} if the file is missing, damaged or from another search. */
    SearchCheckpoint read() throws IOException {
        String expected = "--resume must be used with the original command and options, but " + file;
        if (!Files.exists(file)) {
            throw new IllegalArgumentException(expected + " does not exist");
        }
        try {
            JsonObject json = new JsonObject(Files.readString(file));
            if (json.getInteger("search") == search) {
                return parse(json);
            }
        } catch (RuntimeException malformed) {
            throw new IllegalArgumentException(expected + " is corrupt", malformed);
        }
        throw new IllegalArgumentException(expected + " is from a different command");
    }

    private static SearchCheckpoint parse(JsonObject json) {
        Map<String, Fate> done = new LinkedHashMap<>();
        json.getJsonObject("done").forEach(step -> done.put(step.getKey(), Fate.valueOf((String) step.getValue())));
        List<Step> pending = json.getJsonArray("pending").stream()
                .map(JsonObject.class::cast)
                .map(step -> new Step(
                        step.getString("name"),
                        step.getLong("seed"),
                        FaultScript.read(step.getJsonArray("faults").getList()).faults(),
                        true))
                .toList();
        return new SearchCheckpoint(done, Set.copyOf(strings(json, "met")), pending, strings(json, "findings"));
    }

    private static List<String> strings(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(String.class::cast).toList();
    }
}
