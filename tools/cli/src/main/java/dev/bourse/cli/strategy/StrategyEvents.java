package dev.bourse.cli.strategy;

import io.vertx.core.json.Json;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the events of a moment as the JSON of one line. Each event is an array that begins with its kind. */
final class StrategyEvents {
    private final StringBuilder json = new StringBuilder();
    private final Set<String> kinds = new HashSet<>();

    boolean hasHad(String kind) {
        return kinds.contains(kind);
    }

    boolean isEmpty() {
        return json.isEmpty();
    }

    StrategyEvents begin(String kind) {
        kinds.add(kind);
        json.append(",[\"").append(kind).append('"');
        return this;
    }

    /** Begins an array within an event. */
    StrategyEvents open() {
        next().append('[');
        return this;
    }

    /** Ends an event, or an array in it. */
    StrategyEvents end() {
        json.append(']');
        return this;
    }

    StrategyEvents text(@Nullable String text) {
        if (text != null && isPlain(text)) {
            next().append('"').append(text).append('"');
        } else {
            next().append(Json.encode(text));
        }
        return this;
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character < ' ' || character == '"' || character == '\\') {
                return false;
            }
        }
        return true;
    }

    StrategyEvents whole(long number) {
        next().append(number);
        return this;
    }

    StrategyEvents flag(boolean flag) {
        next().append(flag);
        return this;
    }

    /** A number with a point, which Python always reads as a float. */
    StrategyEvents number(@Nullable BigDecimal number) {
        next().append(number == null ? "null" : number.toPlainString());
        json.append(number != null && number.scale() <= 0 ? ".0" : "");
        return this;
    }

    private StringBuilder next() {
        return json.charAt(json.length() - 1) == '[' ? json : json.append(',');
    }

    /** The line with the time and all events, which are then forgotten. */
    String take(long time) {
        String line = "[" + time + json + "]";
        json.setLength(0);
        return line;
    }
}
