package dev.bourse.platform.http;

import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalPrice;
import dev.bourse.platform.access.FormulaVisibility;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hides the formulas and inputs of unpublished engine versions. It recognizes the contract's documents by their fields,
 * at any depth, so it also covers a new endpoint that embeds them.
 *
 * @param showsAll true for operators and local use
 */
public record FormulaFilter(boolean showsAll, Set<Signal.Source> published) implements FormulaVisibility {
    public static final FormulaFilter SHOW_ALL = new FormulaFilter(true, Set.of());
    public static final FormulaFilter HIDE_ALL = new FormulaFilter(false, Set.of());

    /** @param versions the published version by engine ID, or null to show all */
    public static FormulaFilter of(@Nullable JsonObject versions) {
        return versions == null
                ? SHOW_ALL
                : new FormulaFilter(
                        false,
                        versions.fieldNames().stream()
                                .map(engine -> new Signal.Source(engine, versions.getString(engine)))
                                .collect(Collectors.toUnmodifiableSet()));
    }

    /** The inverse of {@link #of}. */
    public @Nullable JsonObject json() {
        JsonObject versions = new JsonObject();
        published.forEach(source -> versions.put(source.engine(), source.version()));
        return showsAll ? null : versions;
    }

    @Override
    public boolean hides(Signal.Source source) {
        return !showsAll && !published.contains(source);
    }

    private boolean hides(@Nullable Object value) {
        return value instanceof JsonObject object
                && object.getValue("engine") instanceof String engine
                && object.getValue("version") instanceof String version
                && hides(new Signal.Source(engine, version));
    }

    /** Whether a document has anything to hide. */
    public boolean changes(JsonObject document) {
        return !showsAll && !edits(document, new ArrayList<>()).isEmpty();
    }

    /** Returns a redacted copy, because documents may be shared between callers. */
    public JsonObject apply(JsonObject document) {
        if (!changes(document)) {
            return document;
        }
        JsonObject copy = document.copy();
        edits(copy, new ArrayList<>()).forEach(Runnable::run);
        return copy;
    }

    private List<Runnable> edits(@Nullable Object value, List<Runnable> edits) {
        if (value instanceof JsonArray array) {
            array.forEach(item -> edits(item, edits));
        } else if (value instanceof JsonObject object) {
            editAnalysis(object, edits);
            editConsole(object, edits);
            object.fieldNames().forEach(name -> edits(object.getValue(name), edits));
        }
        return edits;
    }

    /** Signals, engine statuses, engine results and explanations. */
    private void editAnalysis(JsonObject object, List<Runnable> edits) {
        if (hides(object)) {
            edits.add(() -> object.getMap().replace("reason", HIDDEN));
            edits.add(() -> object.getMap().replace("details", new JsonArray()));
        }
        if (hides(object.getValue("signal")) && object.getValue("inputs") instanceof JsonArray inputs) {
            edits.add(() -> object.put("bytes", "")
                    .put(
                            "inputs",
                            new JsonArray(inputs.stream()
                                    .filter(input -> input instanceof JsonObject named
                                            && SignalPrice.INPUT.equals(named.getValue("name")))
                                    .toList())));
        }
        if (object.getValue("published") instanceof JsonObject result
                && hides(result.getValue("signal"))
                && object.getValue("states") instanceof JsonArray states) {
            // Further states show which other instruments the engine reads.
            edits.add(() ->
                    object.put("states", new JsonArray(states.stream().limit(1).toList())));
        }
    }

    /** An engine's health check, which has details after its first line, and the audit entry of a deployment. */
    private void editConsole(JsonObject object, List<Runnable> edits) {
        if (object.getValue("name") instanceof String name
                && name.startsWith("engine ")
                && object.getValue("reason") instanceof String status
                && published.stream()
                        .noneMatch(each -> name.equals("engine " + each.engine() + " " + each.version()))) {
            edits.add(() -> object.put("reason", status.lines().findFirst().orElse("")));
        }
        if ("deployScan".equals(object.getValue("call")) && object.getValue("parameters") instanceof JsonObject sent) {
            edits.add(() -> sent.fieldNames().retainAll(Set.of("id", "replace", "publishFormula")));
        }
    }
}
