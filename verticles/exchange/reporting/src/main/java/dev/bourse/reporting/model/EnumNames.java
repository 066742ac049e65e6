package dev.bourse.reporting.model;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The names of the protocol's constants in reports, such as {@code stop-limit}. Not thread-safe. */
final class EnumNames {
    /** The type of a one-cancels-other order. */
    static final String OCO = "oco";

    private final Map<Enum<?>, String> names = new HashMap<>();

    String of(Enum<?> constant) {
        return names.computeIfAbsent(
                constant, of -> of.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
