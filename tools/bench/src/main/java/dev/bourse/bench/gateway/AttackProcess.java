package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.platform.access.Secret;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Attacks a gateway until a line arrives on its standard input. It prints {@code started} when the attack runs, and
 * {@code result} with its outcome at the end. The attacks {@code address}, {@code forged} and {@code bodies} come from
 * the address of the traders, as behind a NAT. The others come from further loopback addresses.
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

    private static final String OF_TRADERS = "127.0.0.1";
    private static final String UNFINISHED = """
        POST /v1/session HTTP/1.1\r
        Host: localhost\r
        Content-Type: application/json\r
        Content-Length: 10000\r
        \r
        {\
        """;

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
            case "idle" -> process.hold(IDLE_CONNECTIONS, AttackProcess::ofOthers, "", "");
            case "slow" ->
                process.hold(
                        SLOW_CONNECTIONS, AttackProcess::ofOthers, "GET / HTTP/1.1\r\nHost: localhost\r\n", "X: y\r\n");
            case "bodies" -> process.hold(SLOW_CONNECTIONS, connection -> OF_TRADERS, UNFINISHED, " ");
            case "key" -> process.flood(process.trader, true, connection -> "127.0.2." + (1 + connection));
            case "address" -> process.flood(process.trader, false, connection -> OF_TRADERS);
            case "forged" -> process.flood(forged(process.trader), false, connection -> OF_TRADERS);
            default ->
                throw new IllegalArgumentException("attack: '" + arguments[0]
                        + "' is not allowed, allowed are idle, slow, key, address, forged, bodies");
        }
    }

    private static String ofOthers(int connection) {
        return "127.0.1." + (1 + connection / PER_ADDRESS);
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

    /** A token of a real session with another signature, which is the most expensive kind to refuse. */
    private static Trader forged(Trader trader) {
        char[] token = trader.token().toCharArray();
        int at = trader.token().lastIndexOf('.') + 50;
        token[at] = token[at] == 'A' ? 'B' : 'A';
        return new Trader(new String(token), trader.key(), trader.secret());
    }

    /** Holds connections that send a first text, and then another one every 0.5 s. Both can be empty. */
    private void hold(int count, IntFunction<String> from, String first, String next) throws IOException {
        List<IdleConnection> held = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            held.add(new IdleConnection(from.apply(i), port));
            held.getLast().send(first);
        }
        System.out.println("started attack");
        IdleStrategy interval = new SleepingMillisIdleStrategy(500);
        while (!ended.get()) {
            held.removeIf(connection -> !next.isEmpty() && !connection.send(next));
            interval.idle();
        }
        System.out.println("result opened " + count + " connections"
                + (next.isEmpty() ? "" : ", " + held.size() + " were still open"));
    }

    private void flood(Trader sender, boolean signed, IntFunction<String> from) throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < FLOOD_CONNECTIONS; i++) {

            connections.add(new RestConnection(
                    from.apply(i), port, new OrderRequests(sender, signed, true, GatewayBench.SYMBOLS)));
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
