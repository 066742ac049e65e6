package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.bench.process.ChildJvm;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.request.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the time from an order to its execution for all four protocols, beside a server that answers at once. Each
 * order buys from a large resting order. The protocols take turns, so that other load affects all of them.
 */
@Command(
        name = "protocols",
        description = "Measure order-to-execution latency over the binary protocol, WebSocket, REST and FIX.")
public final class ProtocolsBench implements Callable<Integer> {
    static final int SYMBOLS = 10;

    private static final int TOKEN_BYTES = 200;
    private static final double TURN_SECONDS = 2;
    private static final String ROW = "%-10s %8s %8s %8s %7s   %11s %8s %8s %7s%n";

    @Option(names = "--rate", paramLabel = "N", description = "Orders per second.")
    private int rate = 2_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private int seconds = 10;

    @Option(names = "--warm-up", paramLabel = "N", description = "Warm-up time in seconds.")
    private int warmUpSeconds = 10;

    @Option(names = "--connections", paramLabel = "N", description = "Number of connections per protocol.")
    private int connections = 16;

    @Option(names = "--port", paramLabel = "PORT", description = "Base port for the exchange.")
    private int exchangePort = 19_800;

    @Option(names = "--only", paramLabel = "PROTOCOL", split = ",", description = "Protocols to measure.")
    private List<OrderProtocol> protocols = List.of(OrderProtocol.values());

    @Option(names = "--forced", description = "Fsync the journal, as in production. The null server fsyncs a file too.")
    private boolean forced;

    @Option(
            names = "--g1",
            description = "Use G1, as 'run' does, instead of the garbage collector that 'start gateway' uses.")
    private boolean g1;

    @Option(names = "--slow-reader", description = "Add an output reader that cannot keep up.")
    private boolean slowReader;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Override a gateway or node setting.")
    private List<String> settings = List.of();

    private enum OrderProtocol {
        BINARY,
        WEBSOCKET,
        REST,
        FIX
    }

    private record ServerPorts(int binary, int fix, int http) {}

    /** The load and the results of one protocol. */
    private static final class ProtocolRun {
        final OpenLoop loop;
        final Histogram latencies = new Histogram(3);
        long cpuNanos;

        ProtocolRun(OpenLoop loop) {
            this.loop = loop;
        }

        LongStream micros() {
            return LongStream.concat(
                            DoubleStream.of(50, 99, 99.9).mapToLong(latencies::getValueAtPercentile),
                            LongStream.of(cpuNanos / latencies.getTotalCount()))
                    .map(TimeUnit.NANOSECONDS::toMicros);
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {

        System.out.printf("From order to execution at %d orders/s, with a journaled node%n", rate);
        List<ProtocolRun> real = measure(ServerKind.GATEWAY);
        List<ProtocolRun> empty = measure(ServerKind.NULL);
        System.out.printf(ROW, "protocol", "p50 us", "p99", "p99.9", "cpu us", "null: p50", "p99", "p99.9", "cpu us");
        for (OrderProtocol protocol : protocols) {
            LongStream figures = Stream.of(real, empty)
                    .flatMapToLong(runs -> runs.get(protocols.indexOf(protocol)).micros());
            System.out.printf(
                    ROW,
                    Stream.concat(Stream.of(Fields.wireName(protocol)), figures.boxed())
                            .toArray());
        }
        return 0;
    }

    private List<ProtocolRun> measure(ServerKind kind) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("bourse-bench");
        List<ProtocolRun> runs = new ArrayList<>();
        try (ChildJvm server =
                MeasuredServer.start(kind, g1 ? "run" : "start-gateway", folder, exchangePort, serverSettings())) {
            ServerPorts ports = new ServerPorts(
                    Integer.parseInt(server.await("binary")),
                    Integer.parseInt(server.await("fix")),
                    Integer.parseInt(server.await("ready")));
            server.discardOutput();
            Iterator<Trader> buyers = buyers(kind, ports.http(), folder).iterator();
            for (OrderProtocol protocol : protocols) {
                runs.add(new ProtocolRun(connect(protocol, ports, buyers)));
            }
            warmUp(runs, kind == ServerKind.GATEWAY ? warmUpSeconds : warmUpSeconds / 3);
            server.send(ServerProbe.BEGIN);
            for (int turn = 0; turn * TURN_SECONDS < seconds; turn++) {
                for (ProtocolRun run : runs) {
                    takeTurn(run, server);
                }
            }
            server.send(ServerProbe.END);
            // Keeps orders flowing while the server prints its figures.
            runs.getFirst().loop.atRate(rate, 0.3);
        } finally {
            runs.forEach(run -> CloseHelper.quietClose(run.loop));
            IoUtil.delete(folder.toFile(), true);
        }
        return runs;
    }

    private List<String> serverSettings() {
        List<String> all = new ArrayList<>(MeasuredServer.UNLIMITED);
        all.addAll(settings);
        if (forced) {
            all.add(MeasuredServer.FORCED);
        }
        if (slowReader) {
            all.add(MeasuredServer.SLOW_READER + "=true");
        }
        return all;
    }

    /** Ends at the measured rate, so that the compilers have time to finish. */
    private void warmUp(List<ProtocolRun> runs, int secondsOfEach) throws IOException {
        for (int second = 0; second < secondsOfEach; second++) {
            for (ProtocolRun run : runs) {
                if (second < secondsOfEach / 2) {
                    run.loop.full(1);
                } else {
                    run.loop.atRate(rate, 1);
                }
            }
        }
    }

    private void takeTurn(ProtocolRun run, ChildJvm server) throws IOException {
        long before = server.cpuNanos();
        OpenLoop.Result result = run.loop.atRate(rate, TURN_SECONDS);
        if (result.accepted() != result.sent()) {
            throw new IOException("only " + result.accepted() + " of " + result.sent() + " orders were executed");
        }
        run.cpuNanos += server.cpuNanos() - before;
        run.latencies.add(result.latencies());
    }

    /** Each connection has its own account, so that it gets only its own executions. */
    private List<Trader> buyers(ServerKind kind, int port, Path folder) throws IOException, InterruptedException {
        int count = connections * protocols.size();
        if (kind == ServerKind.NULL) {
            return Collections.nCopies(count, new Trader("x".repeat(TOKEN_BYTES), "key", Secret.of(new byte[32])));
        }
        TradersSetup setup = new TradersSetup(port, folder);
        List<Trader> buyers = setup.open(SYMBOLS, count);
        setup.offerShares(SYMBOLS);
        return buyers;
    }

    private OpenLoop connect(OrderProtocol protocol, ServerPorts ports, Iterator<Trader> buyers) throws IOException {
        List<Connection> opened = new ArrayList<>();
        while (opened.size() < connections) {
            Trader buyer = buyers.next();
            OrderRequests requests = new OrderRequests(buyer, SYMBOLS);
            opened.add(
                    switch (protocol) {
                        case BINARY -> new BinaryConnection(ports.binary(), buyer);
                        case WEBSOCKET -> new SocketConnection(ports.http(), requests);
                        case REST -> new RestConnection(ports.http(), requests);
                        case FIX -> new FixConnection(ports.fix(), buyer, SYMBOLS);
                    });
        }
        return new OpenLoop(opened);
    }
}
