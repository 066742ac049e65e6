package dev.bourse.platform.http;

import dev.bourse.platform.access.EndedSessions;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.access.VerifyingKey;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.Optional;

/** Returns the sessions that have ended, for services that read access tokens. */
@FunctionalInterface
public interface SessionSource {
    /** The gateway's path for ended sessions. It needs no authentication. */
    String PATH = "/v1/sessions/ended";

    /** The answer of the gateway. */
    interface Statement {
        /** See {@link SessionReader#update}. */
        void update(SessionReader reader, long nowMillis);
    }

    /**
     * An answer that has crossed the network.
     *
     * @param key the public key that verifies the statement
     * @param statement a signed {@link EndedSessions}
     */
    record SignedStatement(String key, String statement) implements Statement {
        @Override
        public void update(SessionReader reader, long nowMillis) {
            reader.update(key, statement, nowMillis);
        }
    }

    /**
     * The answer of a gateway in this process, which needs no signature.
     *
     * @param key the public key that verifies access tokens
     */
    record LocalStatement(String key, EndedSessions list) implements Statement {
        @Override
        public void update(SessionReader reader, long nowMillis) {
            reader.update(key, list, nowMillis);
        }
    }

    /** For a service whose users have no sessions. */
    SessionSource NONE = number -> Future.failedFuture("the setting sessions.gateway is none");

    /** Requests the sessions that ended after the one with the given number. */
    Future<? extends Statement> after(long number);

    /**
     * The gateway in the settings.
     *
     * @param gateway {@code sessions.gateway}: its address, empty if users have no sessions
     * @param key {@code sessions.gateway-key}: its public key. If it is empty, the key in the gateway's answer is used
     */
    record Options(Optional<Origin> gateway, Optional<VerifyingKey> key) {
        private static final String DEFAULT_ADDRESS = "http://127.0.0.1:8090";

        /** Reads the settings. A value that is not allowed becomes a fault of the settings. */
        public static Options from(Settings settings) {
            return new Options(gatewayOf(settings), keyOf(settings));
        }

        /** Reads only the address. */
        public static Optional<Origin> gatewayOf(Settings settings) {
            String address = settings.text("sessions.gateway", DEFAULT_ADDRESS);
            Optional<Origin> gateway = Origin.of(address);
            if (gateway.isEmpty() && !address.equals("none")) {
                settings.fault(
                        "sessions.gateway",
                        "must be none or the address of a gateway, such as " + DEFAULT_ADDRESS + ", but is '" + address
                                + "'");
            }
            return gateway;
        }

        /** Reads only the key, for a group that knows the gateway by another setting. */
        public static Optional<VerifyingKey> keyOf(Settings settings) {
            return settings.text("sessions.gateway-key").flatMap(text -> key(settings, text));
        }

        private static Optional<VerifyingKey> key(Settings settings, String text) {
            try {
                return Optional.of(VerifyingKey.ofText(text));
            } catch (IllegalArgumentException invalid) {
                settings.fault(
                        "sessions.gateway-key",
                        "'" + text + "' is not a public key (" + invalid.getMessage()
                                + "). The gateway logs its public key when it starts");
                return Optional.empty();
            }
        }

        /** Requests the ended sessions from this gateway over HTTP. */
        public SessionSource source(Vertx vertx) {
            if (gateway.isEmpty()) {
                return NONE;
            }
            // A known key verifies the statement, so the TLS certificate does not matter.
            HttpClientAgent http = vertx.createHttpClient(new HttpClientOptions()
                    .setTrustAll(key.isPresent())
                    .setVerifyHost(key.isEmpty())
                    .setConnectTimeout((int) SessionFollower.TIMEOUT_MILLIS));
            return number -> http.request(new RequestOptions()
                            .setMethod(HttpMethod.GET)
                            .setAbsoluteURI(gateway.get().text() + PATH + "?after=" + number)
                            .setSslOptions(gateway.get().clientTls())
                            .setTimeout(SessionFollower.TIMEOUT_MILLIS))
                    .compose(request -> request.send())
                    .compose(response -> response.statusCode() == 200
                            ? response.body()
                            : Future.failedFuture(
                                    gateway.get().text() + PATH + " responded with status " + response.statusCode()))
                    .map(body -> new SignedStatement(
                            body.toJsonObject().getString("key", ""),
                            body.toJsonObject().getString("statement", "")));
        }
    }
}
