package dev.bourse.platform.config;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The settings that the configuration in Redis must not have: addresses of the cluster, what names a single process,
 * what lets it run code, and secrets.
 */
public final class LocalSettings {
    private static final Set<String> KEYS = Set.of(
            "config",
            "classification.python",
            "classification.python-engines",
            "cluster.config",
            "cluster.host",
            "cluster.join",
            "cluster.members",
            "cluster.name",
            "cluster.port",
            "exchange.archive",
            "exchange.node",
            "marketdata.multicast-line",
            "node.killable",
            "node.name",
            "node.supervised");
    private static final Pattern SECTIONS = Pattern.compile("(?:redis|database)\\..*");
    private static final Pattern SECRET_KEY =
            Pattern.compile(".*(?:password|token|tokens|secret|secrets|tls-key|tls-certificate|private-key)");
    private static final Pattern PEM = Pattern.compile("(?s).*-----BEGIN .*");

    private LocalSettings() {}

    /** Why this setting must be local, as the end of a sentence. Empty if it may be in Redis. */
    public static Optional<String> refusal(String key, String value) {
        if (KEYS.contains(key) || SECTIONS.matcher(key).matches()) {
            return Optional.of(
                    "is a setting of a single process, give it as an option, in the environment or in a file");
        }
        boolean secret = SECRET_KEY.matcher(key).matches()
                || PEM.matcher(value).matches()
                || !(key.equals("log.levels") || SecretMask.text(value).equals(value));
        return secret
                ? Optional.of("is or has a secret, give it in the environment or in a file that only its user can read")
                : Optional.empty();
    }
}
