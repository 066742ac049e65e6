package dev.bourse.junit;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts a sandbox and resets it before each test. Register it in a field with {@code RegisterExtension}. Tests with
 * the same options share one process, and use it one at a time even if JUnit runs them in parallel.
 *
 * <p>The executable is looked up in this order: the {@code bourse.program} system property, the {@code BOURSE}
 * environment variable, {@code ./bourse}, and {@code bourse} on the PATH. Control methods return once their effect is
 * visible in every API, and throw {@link IllegalArgumentException} if the sandbox rejects the request.
 */
public final class SandboxExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(SandboxExtension.class);

    private final List<String> options;
    private volatile @Nullable SandboxProcess process;

    /**
     * A trader's URL and credentials, which work with every API and survive a reset.
     *
     * @param url a trader-specific base URL, where faults also apply to unauthenticated requests
     */
    public record TraderAccess(URI url, long account, String key, String secret) {
        @Override
        public String toString() {
            return "TraderAccess[" + url + ", " + key + "]";
        }
    }

    /** @param options command-line options for {@code bourse sandbox}, such as {@code "--paused", "--seed=7"} */
    public SandboxExtension(String... options) {
        this.options = List.of(options);
    }

    /** The base URL for the web UI and all HTTP and WebSocket APIs. */
    public URI url() {
        return URI.create(running().announcement().path("url").asText());
    }

    /** The FIX port. */
    public int fixPort() {
        return running().announcement().path("fixPort").asInt();
    }

    /** The binary gateway port. */
    public int binaryPort() {
        return running().announcement().path("binaryPort").asInt();
    }

    /** Looks up a trader by name. The default scenario has {@code alice} and {@code bob}. */
    public TraderAccess trader(String name) {
        JsonNode traders = running().announcement().path("traders");
        for (JsonNode trader : traders) {
            if (trader.path("name").asText().equals(name)) {
                return new TraderAccess(
                        URI.create(trader.path("url").asText()),
                        trader.path("account").asLong(),
                        trader.path("key").asText(),
                        trader.path("secret").asText());
            }
        }
        throw new IllegalArgumentException(
                "the trader must be one of " + traders.findValuesAsText("name") + ", but is '" + name + "'");
    }

    /** The current market time. */
    public Instant time() {
        return Instant.EPOCH.plus(running().get("").path("time").asLong(), ChronoUnit.MICROS);
    }

    /** Advances market time. The duration must be a whole number of milliseconds. */
    public void step(Duration duration) {
        if (!duration.truncatedTo(ChronoUnit.MILLIS).equals(duration)) {
            throw new IllegalArgumentException("the duration must be in whole milliseconds, but is " + duration);
        }
        call("step", Map.of("duration", duration.toMillis() + "ms"));
    }

    /** Arms a fault script for a trader. Each entry looks like {@code Map.of("fault", "lost-answer", "nth", 2)}. */
    public void inject(String trader, List<? extends Map<String, ?>> script) {
        call("faults", Map.of("trader", trader, "script", script));
    }

    /** Sends a control request that takes no fields, such as {@code pause} or {@code close}. */
    public JsonNode call(String name) {
        return call(name, Map.of());
    }

    /** Posts to {@code /v1/sandbox/NAME} and returns the response. Decimals are strings, such as {@code "0.5"}. */
    public JsonNode call(String name, Map<String, ?> fields) {
        return running().post("/" + name, fields);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        process = context.getRoot()
                .getStore(STORE)
                .getOrComputeIfAbsent(options, SandboxProcess::new, SandboxProcess.class);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        // JUnit does not call it for an extension in a field that is not static.
        beforeAll(context);
        SandboxProcess sandbox = running();
        // A test and its superclass may both have an extension for this sandbox.
        if (context.getStore(STORE).get(sandbox) == null) {
            sandbox.turn.acquire();
            context.getStore(STORE).put(sandbox, true);
            call("reset");
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        SandboxProcess sandbox = process;
        if (sandbox != null && context.getStore(STORE).remove(sandbox) != null) {
            sandbox.turn.release();
        }
    }

    private SandboxProcess running() {
        SandboxProcess sandbox = process;
        if (sandbox == null) {
            throw new IllegalStateException(
                    "the sandbox has not started: put it in a static field with @RegisterExtension");
        }
        return sandbox;
    }
}
