package dev.bourse.sandbox.front;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The servers behind the front. */
public enum Door {
    BINANCE("/api", "/sapi", "/fapi", "/dapi", "/ws", "/stream", "/ws-api"),
    MARKETDATA("/v1/marketdata"),
    /** The group {@code web}, which also gets every path that no other API serves. */
    PAGE("/v1/analysis", "/v1/chat", "/v1/history", "/v1/reports"),
    GATEWAY("/v1", "/openapi.json"),
    FIX,
    BINARY;

    private final Pattern paths;

    Door(String... prefixes) {
        paths = Pattern.compile(Arrays.stream(prefixes)
                .map(prefix -> Pattern.quote(prefix) + "(/.*)?")
                .collect(Collectors.joining("|")));
    }

    static Door of(String path) {
        return Stream.of(BINANCE, MARKETDATA, PAGE, GATEWAY)
                .filter(door -> door.paths.matcher(path).matches())
                .findFirst()
                .orElse(PAGE);
    }
}
