package dev.bourse.exchange.client;

import dev.bourse.exchange.wake.Wakeups;
import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * Base configurations for media drivers and their clients, which measure timeouts by the {@link RunningTime}. By
 * default, Aeron measures some timeouts by the time of day, and a client ends the JVM when one of them expires.
 */
public final class AeronContexts {
    /**
     * Practically infinite: a client cannot die without its driver, because they share a process. The clients that
     * Aeron Cluster creates for itself count process pauses towards this timeout, whatever clock they are given.
     */
    private static final long CLIENT_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(3_650);

    private AeronContexts() {}

    /** Returns a configuration of a media driver whose clients are in this process. */
    public static MediaDriver.Context driver() {
        return new MediaDriver.Context()
                .epochClock(RunningTime.PROCESS)
                .nanoClock(RunningTime.PROCESS)
                .clientLivenessTimeoutNs(CLIENT_TIMEOUT_NANOS)
                .publicationUnblockTimeoutNs(CLIENT_TIMEOUT_NANOS + 1);
    }

    /** Returns a configuration of a client of the driver in a directory. Errors arrive on threads of Aeron. */
    public static Aeron.Context client(String directory, ErrorHandler errors) {
        Wakeups wakeups = Wakeups.of(directory);
        wakeups.pollForAWhile();
        return new Aeron.Context()
                .idleStrategy(wakeups.background())
                .aeronDirectoryName(directory)
                .epochClock(RunningTime.PROCESS)
                .nanoClock(RunningTime.PROCESS)
                .errorHandler(errors);
    }
}
