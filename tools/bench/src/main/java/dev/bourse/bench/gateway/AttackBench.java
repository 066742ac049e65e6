package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.bench.process.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the latency of traders while another process attacks the gateway. The gateway has its default limits. Runs
 * with and without an attack alternate.
 */
@Command(name = "attack", description = "The latency of traders during attacks.")
final class AttackBench implements Callable<Integer> {
    private static final int TRADERS = 16;
    private static final double WARM_UP_SECONDS = 5;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private double seconds = 8;

    @Option(names = "--rate", paramLabel = "N", description = "Orders a second.")
    private double rate = 200;

    @Option(names = "--rounds", paramLabel = "N", description = "Runs with each attack, and without.")
    private int rounds = 2;

    @Option(names = "--only", paramLabel = "ATTACK", split = ",", description = "The attacks.")
    private List<String> attacks = List.of("idle", "slow", "key", "address", "forged", "bodies");

    @Option(names = "--port", paramLabel = "PORT", description = "First port of the exchange.")
    private int exchangePort = 19_800;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("bourse-bench");
        try (ChildJvm server = GatewayBench.start(
                ServerKind.GATEWAY,
                folder,
                exchangePort,
                List.of("gateway.access-lifetime=1h", MeasuredServer.PROXY + "=true"))) {
            int proxy = Integer.parseInt(server.await("proxy"));
            int port = Integer.parseInt(server.await("ready"));
            List<Trader> traders = new TradersSetup(port, folder).open(GatewayBench.SYMBOLS, TRADERS + 1);
            System.out.printf(
                    Locale.ROOT,
                    "%-9s %8s %8s %8s %8s %8s  %s%n",
                    "attack",
                    "orders",
                    "accepted",
                    "p50 us",
                    "p99 us",
                    "max us",
                    "attacker");
            for (String attack : attacks) {
                // Traders use the door that is attacked.
                int door = attack.equals("bodies") ? proxy : port;
                try (OpenLoop loop = new OpenLoop(victims(door, traders))) {
                    loop.atRate(rate, WARM_UP_SECONDS);
                    attack(attack, loop, door, traders.getLast());
                }
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private static List<Connection> victims(int port, List<Trader> traders) throws IOException {
        List<Connection> victims = new ArrayList<>();
        for (int i = 0; i < TRADERS; i++) {
            victims.add(new RestConnection(
                    "127.0.0.1", port, new OrderRequests(traders.get(i), true, i % 2 == 0, GatewayBench.SYMBOLS)));
        }
        return victims;
    }

    private void attack(String attack, OpenLoop loop, int port, Trader attacker) throws IOException {
        Histogram alone = new Histogram(3);
        Histogram under = new Histogram(3);
        for (int round = 0; round < rounds; round++) {
            OpenLoop.Result baseline = loop.atRate(rate, seconds);
            alone.add(baseline.latencies());
            print("none", baseline, "");
            try (ChildJvm process = ChildJvm.start(
                    "512m",
                    AttackProcess.class,
                    attack,
                    port,
                    attacker.key(),
                    attacker.secret().text(),
                    attacker.token())) {
                process.await("started");
                OpenLoop.Result result = loop.atRate(rate, seconds);
                process.send("end");
                print(attack, result, process.await("result"));
                under.add(result.latencies());
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%-9s latency under attack / without attack: p50 %.2f, p99 %.2f%n",
                attack,
                (double) under.getValueAtPercentile(50) / alone.getValueAtPercentile(50),
                (double) under.getValueAtPercentile(99) / alone.getValueAtPercentile(99));
    }

    private static void print(String attack, OpenLoop.Result result, String attacker) {
        System.out.printf(
                Locale.ROOT,
                "%-9s %8d %8d %8.0f %8.0f %8.0f  %s%n",
                attack,
                result.sent(),
                result.accepted(),
                result.latencies().getValueAtPercentile(50) / 1e3,
                result.latencies().getValueAtPercentile(99) / 1e3,
                result.latencies().getMaxValue() / 1e3,
                attacker);
    }
}
