package dev.bourse.platform.management;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.HttpOptions;
import java.util.Optional;

/**
 * The options of the management port.
 *
 * @param address the address to listen on. Port 0 takes any free port
 * @param token the bearer token that changes need. Without a token, nothing can be changed
 * @param http the options of all HTTP servers
 */
public record ManagementOptions(HostPort address, Optional<String> token, HttpOptions http) {
    /** Minimum length in characters, because short tokens can be guessed. */
    private static final int SHORTEST_TOKEN = 16;

    /** @param process the group that the process runs, or {@code standalone}. Each has its own default port */
    public static ManagementOptions from(Settings settings, String process) {
        Optional<String> token = settings.secret("management.token");
        if (token.isPresent() && token.get().length() < SHORTEST_TOKEN) {
            settings.fault("management.token", "must have at least " + SHORTEST_TOKEN + " characters");
        }
        return new ManagementOptions(
                settings.listener("management.host", "management.port", defaultPort(process)),
                token,
                HttpOptions.from(settings));
    }

    private static int defaultPort(String process) {
        return switch (process) {
            case "data" -> 9081;
            case "state" -> 9082;
            case "classification" -> 9083;
            case "web" -> 9084;
            case "exchange" -> 9085;
            case "gateway", "admin" -> 9086;
            case "marketdata" -> 9087;
            case "reporting" -> 9089;
            case "history" -> 9091;
            case "fix" -> 9092;
            default -> 9080;
        };
    }
}
