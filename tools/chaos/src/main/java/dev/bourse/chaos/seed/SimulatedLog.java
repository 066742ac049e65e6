package dev.bourse.chaos.seed;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Copies this thread's log lines to the trace. A future turns a broken assertion into a failure that is logged and
 * retried, so such a line fails the run.
 */
final class SimulatedLog extends TurboFilter implements AutoCloseable {
    private final World world;
    private final Thread thread = Thread.currentThread();
    private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();

    SimulatedLog(World world) {
        this.world = world;
        start();
        logs.getTurboFilterList().addFirst(this);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] values,
            @Nullable Throwable thrown) {
        if (!Thread.currentThread().equals(thread)) {
            return FilterReply.NEUTRAL;
        }
        if (format != null && level.isGreaterOrEqual(Level.INFO)) {
            Throwable failure = thrown == null ? MessageFormatter.getThrowableCandidate(values) : thrown;
            world.print(() -> {
                FormattingTuple line = MessageFormatter.arrayFormat(format, values);
                return level + " " + line.getMessage() + (failure == null ? "" : ": " + failure);
            });
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof AssertionError) {
                    world.unhandled(cause);
                }
            }
        }
        return FilterReply.DENY;
    }

    @Override
    public void close() {
        logs.getTurboFilterList().remove(this);
    }
}
