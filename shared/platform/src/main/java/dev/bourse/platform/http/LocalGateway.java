package dev.bourse.platform.http;

import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A gateway in the same process, as a service sees it.
 *
 * @param sessions the sessions that have ended
 * @param origin its address, empty until it has started
 * @param reads creates the client that records reads in its audit log
 */
public record LocalGateway(SessionSource sessions, Supplier<Optional<Origin>> origin, Function<Vertx, ReadLog> reads) {
    /** A gateway that records reads at its address. */
    public LocalGateway(SessionSource sessions, Supplier<Optional<Origin>> origin) {
        this(sessions, origin, vertx -> ReadLog.at(vertx, origin));
    }
}
