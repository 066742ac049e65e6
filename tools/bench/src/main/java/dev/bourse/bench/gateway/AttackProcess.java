package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.platform.access.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Attacks a gateway until a line arrives on its standard input. It prints {@code started} when the attack runs, and
 * {@code result} with its outcome at the end. Its loopback addresses differ from those of the traders.
 */
final class AttackProcess {
    private static final int IDLE_CONNECTIONS = 10_000;
    /** Connections from one address. This is below the limit of the gateway. */
    private static final int PER_ADDRESS = 900;

    private static final int SLOW_CONNECTIONS = 2_000;
    private static final int FLOOD_CONNECTIONS = 16;
    /** Requests a second. This is some 40 times the default limit of a key. */
    private static final double FLOOD_RATE = 20_000;

    private static final double SLICE_SECONDS = 1;

    private final int port;
    private final Trader trader;
    private final AtomicBoolean ended = new AtomicBoolean();

    private AttackProcess(int port, Trader trader) {
        this.port = port;
        this.trader = trader;
    }

    /** Arguments: name of the attack, port, and the key, secret and token of a trader. */
    public static void main(String[] arguments) throws IOException {
        AttackProcess process = new AttackProcess(
                Integer.parseInt(arguments[1]), new Trader(arguments[4], arguments[2], Secret.ofText(arguments[3])));
        Thread.ofPlatform().daemon().start(process::awaitEnd);
        switch (arguments[0]) {
            case "idle" -> process.hold(IDLE_CONNECTIONS, "");
            case "slow" -> process.hold(SLOW_CONNECTIONS, "X");
            case "key" -> process.flood(true);
            case "address" -> process.flood(false);
            default ->
                throw new IllegalArgumentException(
                        "attack: '" + arguments[0] + "' is not allowed, allowed are idle, slow, key, address");
        }
    }

    private void awaitEnd() {
        try {
            while (System.in.read() != '\n') {
                // Wait for the end of a line.
            }
        } catch (IOException gone) {
            System.err.println("the standard input is broken: " + gone);
        }
        ended.set(true);
    }

    /** Holds connections that send nothing, or one header line every 0.5 s. */
    private void hold(int count, String header) throws IOException {
        List<IdleConnection> held = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            held.add(new IdleConnection("127.0.1." + (1 + i / PER_ADDRESS), port));
        }
        if (!header.isEmpty()) {
            for (IdleConnection connection : held) {
                connection.write("GET / HTTP/1.1\r\nHost: x\r\n".getBytes(StandardCharsets.US_ASCII));
            }
        }
        System.out.println("started attack");
        IdleStrategy interval = new SleepingMillisIdleStrategy(500);
        int closed = 0;
        while (!ended.get()) {
            for (IdleConnection connection : held) {
                closed += header.isEmpty() || connection.send(header + ": y\r\n") ? 0 : 1;
            }
            interval.idle();
        }
        System.out.println("result held " + count + " connections"
                + (header.isEmpty() ? "" : ", a header each half second")
                + (closed == 0 ? "" : ", some were closed"));
    }

    private void flood(boolean signed) throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < FLOOD_CONNECTIONS; i++) {
            String from = signed ? "127.0.2." + (1 + i) : "127.0.3.1";
            connections.add(
                    new RestConnection(from, port, new OrderRequests(trader, signed, true, GatewayBench.SYMBOLS)));
        }
        long accepted = 0;
        long limited = 0;
        long failed = 0;
        double seconds = 0;
        try (OpenLoop loop = new OpenLoop(connections)) {
            // The rate limit allows a burst. It is used up before the measurement.
            loop.atRate(FLOOD_RATE, SLICE_SECONDS);
            System.out.println("started attack");
            while (!ended.get()) {
                OpenLoop.Result slice = loop.atRate(FLOOD_RATE, SLICE_SECONDS);
                accepted += slice.accepted();
                limited += slice.limited();
                failed += slice.failed();
                seconds += slice.seconds();
            }
        }
        System.out.printf(
                Locale.ROOT,
                "result %.0f requests/s: %.0f/s accepted, %.0f/s limited (429), %.0f/s failed%n",
                (accepted + limited + failed) / seconds,
                accepted / seconds,
                limited / seconds,
                failed / seconds);
    }
}
