package dev.bourse.simulator.scenario;

import dev.bourse.market.calendar.Durations;
import dev.bourse.platform.config.MarketFile.Entry;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * The fields of one mapping in a scenario. A wrong value becomes a fault with its line, and counts as absent, so that
 * one reading finds all faults.
 */
public final class ScenarioFields {
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,15}(\\.\\d{1,12})?");
    private static final int SHOWN_CHARACTERS = 40;

    /** The beginning of a message about a line. */
    private final IntFunction<String> place;

    private final Consumer<String> faults;
    private final Entry entry;
    private final Map<String, Entry> fields;
    private final List<String> asked = new ArrayList<>();

    /** @param what names the mapping in a message */
    ScenarioFields(IntFunction<String> place, Entry entry, String what, Consumer<String> faults) {
        this.place = place;
        this.entry = entry;
        this.fields = entry.fields().orElse(Map.of());
        if (entry.fields().isEmpty()) {
            faults.accept(place.apply(entry.line()) + what + " has no fields, expected lines such as 'name: value'");
        }
        this.faults = entry.fields().isEmpty() ? consequence -> {} : faults;
    }

    /** The fields of an object that comes from no scenario's file, so that its faults name no line. */
    public static ScenarioFields of(JsonObject object, Consumer<String> faults) {
        return new ScenarioFields(_ -> "", entryOf(object), "the object", faults);
    }

    private static Entry entryOf(Object value) {
        if (!(value instanceof JsonObject object)) {
            return new Entry(1, value.toString());
        }
        Map<String, Entry> fields = new LinkedHashMap<>();
        object.stream()
                .filter(field -> field.getValue() != null)
                .forEach(field -> fields.put(field.getKey(), entryOf(field.getValue())));
        return new Entry(1, fields);
    }

    /** Notes a fault at the line of a field, or at that of the mapping if it lacks the field. */
    public void fault(String name, String message) {
        faults.accept(place.apply(fields.getOrDefault(name, entry).line()) + message);
    }

    /** The names of all fields. */
    public Set<String> names() {
        return fields.keySet();
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Notes a fault for each of these fields that is missing. */
    public void require(String... names) {
        for (String name : names) {
            if (!has(name)) {
                fault(name, "the field " + name + " is missing");
            }
        }
    }

    /** Refuses the fields that have not been read. */
    public void refuseOthers() {
        fields.keySet().stream()
                .filter(name -> !asked.contains(name))
                .forEach(name ->
                        fault(name, "the field " + shown(name) + " is not allowed here, expected one of " + asked));
    }

    /**
     * A single value.
     *
     * @param parser gives nothing for a text that is not allowed
     */
    public <T> Optional<T> value(String name, String allowed, Function<String, Optional<T>> parser) {
        asked.add(name);
        Entry field = fields.get(name);
        if (field == null) {
            return Optional.empty();
        }
        Optional<T> value = field.value() instanceof String text ? parser.apply(text) : Optional.empty();
        if (value.isEmpty()) {
            String given = field.value() instanceof String text
                    ? "'" + shown(text) + "'"
                    : field.value() == null ? "empty" : "not a single value";
            fault(name, name + " must be " + allowed + ", but is " + given);
        }
        return value;
    }

    public Optional<String> text(String name, String pattern, String allowed) {
        return value(name, allowed, text -> Optional.of(text).filter(each -> each.matches(pattern)));
    }

    public Optional<BigDecimal> decimal(String name, String min, String max) {
        return value(
                name,
                "a number from " + min + " to " + max,
                text -> number(text)
                        .filter(each ->
                                each.compareTo(new BigDecimal(min)) >= 0 && each.compareTo(new BigDecimal(max)) <= 0));
    }

    double number(String name, double fallback, String min, String max) {
        return decimal(name, min, max).map(BigDecimal::doubleValue).orElse(fallback);
    }

    int whole(String name, int fallback, int min, int max) {
        return value(
                        name,
                        "an integer from " + min + " to " + max,
                        text -> number(text)
                                .filter(each ->
                                        each.scale() == 0 && each.longValue() >= min && each.longValue() <= max))
                .map(BigDecimal::intValue)
                .orElse(fallback);
    }

    Duration duration(String name, String min, String max) {
        return value(name, "a duration from " + min + " to " + max + ", such as 90s, 45m or 2h", text -> {
                    try {
                        return Optional.of(Durations.parse(text))
                                .filter(each -> each.compareTo(Durations.parse(min)) >= 0
                                        && each.compareTo(Durations.parse(max)) <= 0);
                    } catch (IllegalArgumentException notATime) {
                        return Optional.empty();
                    }
                })
                .orElse(Durations.parse(min));
    }

    /** A field that may have any form. */
    public Optional<Entry> entry(String name) {
        asked.add(name);
        return Optional.ofNullable(fields.get(name));
    }

    /** The fields of a field. */
    public Optional<ScenarioFields> mapping(String name) {
        return entry(name).map(field -> new ScenarioFields(place, field, name, faults));
    }

    /** One text, or a list of them. */
    List<String> texts(String name) {
        asked.add(name);
        Entry field = fields.get(name);
        List<Entry> items = field == null ? List.of() : field.items().orElse(List.of(field));
        List<String> texts = items.stream()
                .map(Entry::value)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
        if (field != null && (items.isEmpty() || texts.size() < items.size())) {
            fault(name, name + " must be a list of names, such as [AERO01, BANK02]");
        }
        return texts;
    }

    private static Optional<BigDecimal> number(String text) {
        return Optional.of(text).filter(NUMBER.asMatchPredicate()).map(BigDecimal::new);
    }

    /** The beginning of a text, for a message of one line. */
    public static String shown(String text) {
        String line = text.replaceAll("\\p{Cntrl}", " ");
        return line.length() > SHOWN_CHARACTERS ? line.substring(0, SHOWN_CHARACTERS) + "..." : line;
    }
}
