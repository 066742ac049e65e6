package dev.bourse.platform.redis;

import dev.bourse.platform.flow.Backoff;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import io.vertx.redis.client.impl.types.ErrorType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to Redis, which is opened again whenever it is lost. With Sentinels, it goes to the current master. A
 * call fails at once while there is no connection, and after a timeout if Redis does not answer. Then it is unknown
 * whether Redis has applied it. Safe for all threads.
 */
public final class RedisLink {
    private static final Logger LOG = LoggerFactory.getLogger(RedisLink.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final long CONNECT_MILLIS = 2_000;

    private final Vertx vertx;
    private final ContextInternal context;
    private final RedisAddress address;
    private final Duration timeout;
    private final Function<RedisConnection, Future<?>> onConnect;
    private final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE, ThreadLocalRandom.current());
    private final AtomicReference<@Nullable Open> open = new AtomicReference<>();
    private final AtomicLong connections = new AtomicLong();
    private final AtomicInteger failedAttempts = new AtomicInteger();
    private volatile boolean closed;
    /** Why the last attempt to connect has failed. */
    private volatile @Nullable Throwable problem;

    private boolean reported;

    /** A connection with its own client. The client's pool would otherwise return a broken connection again. */
    private record Open(Redis client, RedisConnection connection) {}

    private RedisLink(
            Vertx vertx, RedisAddress address, Duration timeout, Function<RedisConnection, Future<?>> onConnect) {
        this.vertx = vertx;
        this.context = (ContextInternal) vertx.getOrCreateContext();
        this.address = address;
        this.timeout = timeout;
        this.onConnect = onConnect;
    }

    /**
     * Connects in the background.
     *
     * @param timeout longest time for an answer. Then the connection is replaced
     * @param onConnect called with each new connection before it is used, for example to subscribe. If it fails, the
     *     link connects again
     */
    public static RedisLink open(
            Vertx vertx, RedisAddress address, Duration timeout, Function<RedisConnection, Future<?>> onConnect) {
        RedisLink link = new RedisLink(vertx, address, timeout, onConnect);
        link.context.runOnContext(start -> link.connect());
        return link;
    }

    /**
     * Like {@link #open}, for a connection that only receives. It pings Redis, because a server that loses power or its
     * network never closes the connection.
     */
    public static RedisLink subscriber(
            Vertx vertx, RedisAddress address, Duration timeout, Function<RedisConnection, Future<?>> subscribe) {
        RedisLink link = open(vertx, address, timeout, subscribe);
        link.context.setPeriodic(timeout.toMillis(), timer -> {
            if (link.isClosed()) {
                vertx.cancelTimer(timer);
            } else {
                link.send(Request.cmd(Command.PING));
            }
        });
        return link;
    }

    /** A subscriber to one channel. */
    public static RedisLink subscriber(
            Vertx vertx, RedisAddress address, Duration timeout, String channel, Consumer<Buffer> receiver) {
        return subscriber(
                vertx,
                address,
                timeout,
                connection -> connection
                        .handler(message -> {
                            // The reply to a ping can arrive here too.
                            if (message.type() != ResponseType.SIMPLE
                                    && message.size() == 3
                                    && message.get(0).toString().equals("message")) {
                                receiver.accept(message.get(2).toBuffer());
                            }
                        })
                        .send(Request.cmd(Command.SUBSCRIBE).arg(channel)));
    }

    /** Sends a command. */
    public Future<@Nullable Response> send(Request command) {
        return call(current -> current.send(command));
    }

    /** Sends commands together, and returns their answers in the same order. Fails if one of them fails. */
    public Future<List<Response>> batch(List<Request> commands) {
        return call(current -> current.batch(commands));
    }

    /**
     * Completes when there is a connection. Fails with the reason if there is none after some time, and at once if
     * Redis refuses the user or the password.
     */
    public Future<Void> connected(Duration within) {
        if (isConnected()) {
            return Future.succeededFuture();
        }
        boolean refused = problem instanceof ErrorType error && !error.is("LOADING");
        return refused || within.isNegative()
                ? Future.failedFuture(
                        new RedisUnavailableException("cannot connect to Redis at " + address + ": " + reason(problem)))
                : vertx.timer(POLL.toMillis()).compose(later -> connected(within.minus(POLL)));
    }

    private static String reason(@Nullable Throwable failure) {
        if (failure instanceof SSLException && failure.getCause() instanceof SSLException cause) {
            return "the TLS handshake failed: " + reason(cause);
        }
        return failure == null
                ? "it is not responding"
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                        .replace("\n", " ");
    }

    /** The fields of the server's {@code INFO}. */
    public Future<Map<String, String>> info() {
        return send(Request.cmd(Command.INFO))
                .map(text -> String.valueOf(text)
                        .lines()
                        .map(line -> line.split(":", 2))
                        .filter(field -> field.length == 2)
                        .collect(Collectors.toMap(field -> field[0], field -> field[1], (first, second) -> first)));
    }

    /** Returns whether there is a connection. */
    public boolean isConnected() {
        return open.get() != null;
    }

    /** The number of connections since the start. */
    public long connections() {
        return connections.get();
    }

    /** Closes the connection for good. */
    public Future<Void> close() {
        closed = true;
        Open last = open.getAndSet(null);
        return last == null ? Future.succeededFuture() : last.client().close();
    }

    private <T> Future<T> call(Function<RedisConnection, Future<T>> call) {
        Open current = open.get();
        if (current == null) {
            return Future.failedFuture(new RedisUnavailableException("there is no connection to Redis at " + address));
        }
        return call.apply(current.connection())
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(failure -> {
                    // Redis has rejected the command, so the connection works. But a former master rejects all writes.
                    boolean rejected =
                            failure instanceof ErrorType error && !error.is("READONLY") && !error.is("LOADING");
                    if (!rejected) {
                        lost(current, String.valueOf(failure.getMessage()));
                    }
                });
    }

    /** A link also ends with its verticle or its Vert.x, which close their connections. That is no failure of Redis. */
    private boolean isClosed() {
        return closed
                || context.closeFuture().isClosed()
                || context.owner().closeFuture().isClosed();
    }

    private void connect() {
        if (isClosed()) {
            return;
        }
        Redis client = Redis.createClient(vertx, address.options(failedAttempts.get()));
        client.connect()
                .timeout(CONNECT_MILLIS, TimeUnit.MILLISECONDS)
                .compose(opened -> {
                    Open next = new Open(client, opened);
                    opened.exceptionHandler(failure -> lost(next, String.valueOf(failure.getMessage())));
                    opened.endHandler(end -> lost(next, "the server closed it"));
                    // Without a password, the connection succeeds and the first command fails.
                    return opened.send(Request.cmd(Command.PING))
                            .compose(pong -> onConnect.apply(opened))
                            .timeout(CONNECT_MILLIS, TimeUnit.MILLISECONDS)
                            .map(ready -> next);
                })
                .onSuccess(this::connected)
                .onFailure(failure -> {
                    client.close();
                    failed(failure);
                });
    }

    private void connected(Open next) {
        pauses.reset();
        reported = false;
        connections.incrementAndGet();
        open.set(next);
        LOG.info("connected to Redis at {}", address);
        if (isClosed()) {
            close();
        }
    }

    private void failed(Throwable failure) {
        if (isClosed()) {
            return;
        }
        problem = failure;
        failedAttempts.incrementAndGet();
        if (!reported) {
            reported = true;
            LOG.warn("cannot connect to Redis at {}, retrying: {}", address, reason(failure));
        }
        vertx.setTimer(pauses.nextMillis(), due -> connect());
    }

    private void lost(Open broken, String why) {
        if (open.compareAndSet(broken, null) && !isClosed()) {
            LOG.warn("lost the connection to Redis at {}: {}", address, why);
            broken.client().close();
            vertx.runOnContext(again -> connect());
        }
    }
}
