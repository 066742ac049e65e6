package dev.bourse.chaos;

import dev.bourse.platform.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;

/**
 * A trader with a foreign FIX engine. The engine reconnects and resends by itself. It takes orders while it is
 * disconnected.
 */
interface FixTrader extends AutoCloseable {
    /** The quantity that each trader buys or sells in one round. */
    int SHARES = 2;

    /** Sends the orders of one round. */
    void trade();

    /** An engine holds back the orders that it gets during a logon, until a later message reveals the gap. */
    void sendHeartbeat();

    /** The reports that the engine has passed to its application. */
    ReceivedReports reports();

    @Override
    void close();

    /** The settings that both engines understand. The session's day began a minute ago, so it does not end in a run. */
    static String settings(List<Integer> ports, Path logs) {
        LocalTime start = LocalTime.ofInstant(Instant.ofEpochMilli(Clock.SYSTEM.millis()), ZoneOffset.UTC)
                .minusMinutes(1);
        return """
            [DEFAULT]
            ConnectionType=initiator
            TargetCompID=BOURSE
            HeartBtInt=30
            ReconnectInterval=1
            StartTime=%tT
            EndTime=%tT
            SocketConnectHost=127.0.0.1
            SocketConnectPort=%d
            SocketConnectHost1=127.0.0.1
            SocketConnectPort1=%d
            FileLogPath=%s
            [SESSION]
            """.formatted(start, start.plusHours(12), ports.getFirst(), ports.getLast(), logs);
    }
}
