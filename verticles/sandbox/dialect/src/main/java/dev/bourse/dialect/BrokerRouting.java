package dev.bourse.dialect;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time between a broker's response and the arrival of the request at the exchange. Only a sandbox simulates it.
 * Runs on the venue's context.
 */
public final class BrokerRouting {
    /** The header in which a sandbox's front passes the {@link Transit} of a fault. A real market ignores it. */
    public static final String HEADER = "Bourse-Transit";

    private final Vertx vertx;
    private final Set<Pending> pending = new LinkedHashSet<>();
    private final Supplier<Duration> changeDelay;

    /**
     * What happens to a request after the broker has accepted it.
     *
     * @param delay wall-clock time until it reaches the exchange
     * @param rejected whether the exchange then rejects it
     */
    public record Transit(Duration delay, boolean rejected) {
        /** The exchange executes the request before the broker responds. */
        public static final Transit IMMEDIATE = new Transit(Duration.ZERO, false);

        private static final Pattern FORMAT = Pattern.compile("(\\d{1,9}) (true|false)");

        static Optional<Transit> parse(String header) {
            return Optional.of(FORMAT.matcher(header))
                    .filter(Matcher::matches)
                    .map(parts -> new Transit(
                            Duration.ofMillis(Long.parseLong(parts.group(1))), Boolean.parseBoolean(parts.group(2))));
        }

        /** The value for {@link BrokerRouting#HEADER}. */
        public String header() {
            return delay.toMillis() + " " + rejected;
        }

        public boolean isImmediate() {
            return equals(IMMEDIATE);
        }
    }

    private record Pending(int account, Promise<Void> due, Future<?> done) {}

    BrokerRouting(Vertx vertx, Supplier<Duration> changeDelay) {
        this.changeDelay = changeDelay;
        this.vertx = vertx;
    }

    /** The transit of a cancel or a replace that no fault has hit. */
    Transit ofChange() {
        return new Transit(changeDelay.get(), false);
    }

    /** Runs {@code arrival} after the delay, or earlier if the account's requests are flushed. */
    public void schedule(int account, Duration delay, Supplier<Future<?>> arrival) {
        Promise<Void> due = Promise.promise();
        long timer = vertx.setTimer(Math.max(1, delay.toMillis()), _ -> due.tryComplete());
        Pending request = new Pending(account, due, due.future().compose(_ -> arrival.get()));
        pending.add(request);
        request.done().onComplete(_ -> {
            vertx.cancelTimer(timer);
            pending.remove(request);
        });
    }

    /** Delivers the pending requests of some accounts now, oldest first. */
    Future<Void> flush(IntPredicate accounts) {
        List<Pending> flushed = pending.stream()
                .filter(request -> accounts.test(request.account()))
                .toList();
        flushed.forEach(request -> request.due().tryComplete());
        return Future.join(flushed.stream().map(Pending::done).toList()).mapEmpty();
    }

    void close() {
        List.copyOf(pending).forEach(request -> request.due().tryFail("the venue has stopped"));
    }
}
