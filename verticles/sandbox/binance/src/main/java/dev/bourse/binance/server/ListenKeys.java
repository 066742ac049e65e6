package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.trading.OrderDirectory;
import dev.bourse.binance.trading.UserDataStream;
import dev.bourse.dialect.Caller;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The former way to the user data: each user can have one listen key, which is the name of a stream. */
public final class ListenKeys {
    /** No other stream has such a name. */
    public static final Pattern FORM = Pattern.compile("[0-9a-f]{64}(?![0-9a-f])");

    private static final Duration LIFETIME = Duration.ofMinutes(60);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final OrderDirectory directory;
    private final Clock clock;
    private final Map<String, Lease> byUser = new HashMap<>();

    private static final class Lease {
        final String key;
        final Caller caller;
        final Map<StreamSocket, UserDataStream> streams = new HashMap<>();
        long endNanos;

        Lease(Caller caller) {
            byte[] bytes = new byte[32];
            RANDOM.nextBytes(bytes);
            key = HexFormat.of().formatHex(bytes);
            this.caller = caller;
        }
    }

    public ListenKeys(OrderDirectory directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /** Extends the caller's key, or makes one. */
    Action start(Caller caller) {
        // Fails without the right to read.
        caller.trader().account();
        expire();
        return () -> {
            Lease lease = byUser.computeIfAbsent(caller.user(), _ -> new Lease(caller));
            return extend(lease, JsonObject.of("listenKey", lease.key));
        };
    }

    Action keepAlive(BinanceRequest request) {
        Lease lease = own(request);
        return () -> extend(lease, new JsonObject());
    }

    Action close(BinanceRequest request) {
        Lease lease = own(request);
        return () -> {
            byUser.remove(lease.caller.user());
            lease.streams.values().forEach(UserDataStream::stop);
            return Future.succeededFuture(new JsonObject());
        };
    }

    /** Ends the keys whose time is up, or whose API key was revoked. */
    public void expire() {
        long now = clock.millis();
        for (Lease lease : List.copyOf(byUser.values())) {
            if (lease.endNanos <= clock.pacedNanos() || !lease.caller.isLive()) {
                byUser.remove(lease.caller.user());
                JsonObject notice = JsonObject.of("e", "listenKeyExpired", "E", now, "listenKey", lease.key);
                List.copyOf(lease.streams.values()).forEach(stream -> stream.end(notice));
            }
        }
    }

    /** Fails unless all listen keys among these names of streams exist. */
    void check(List<String> names) {
        if (names.stream()
                .filter(FORM.asMatchPredicate())
                .anyMatch(key -> find(key).isEmpty())) {
            throw unknown();
        }
    }

    static List<String> marketStreams(List<String> names) {
        return names.stream().filter(FORM.asMatchPredicate().negate()).toList();
    }

    /** Does nothing unless the name is a listen key. */
    void subscribe(StreamSocket socket, String name) {
        find(name)
                .ifPresent(lease -> lease.streams.put(
                        socket,
                        new UserDataStream(
                                directory,
                                lease.caller,
                                socket.connection,
                                event -> socket.send(name, event.encode()))));
    }

    void unsubscribe(StreamSocket socket, String name) {
        find(name).map(lease -> lease.streams.remove(socket)).ifPresent(UserDataStream::stop);
    }

    private Future<JsonObject> extend(Lease lease, JsonObject answer) {
        lease.endNanos = clock.pacedNanos() + LIFETIME.toNanos();
        return Future.succeededFuture(answer);
    }

    private Lease own(BinanceRequest request) {
        expire();
        return find(request.parameters().text("listenKey"))
                .filter(lease -> lease.caller.user().equals(request.caller().user()))
                .orElseThrow(ListenKeys::unknown);
    }

    private Optional<Lease> find(String key) {
        return byUser.values().stream().filter(lease -> lease.key.equals(key)).findAny();
    }

    private static BinanceError unknown() {
        return BinanceError.of(-1125, "This listenKey does not exist.");
    }
}
