package dev.bourse.bench.bus;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.bench.process.Runs;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.platform.cluster.Membership;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Sends messages of 1, 2, 4 and 10 KB to a second process. The event bus has no back-pressure, so both transports send
 * bursts, and wait for the receiver's count when too many are in flight.
 */
@Command(name = "bus", description = "Compare event bus messaging between two processes with JeroMQ.")
public final class BusBench implements Runnable {
    private static final List<Integer> KILOBYTES = List.of(1, 2, 4, 10);
    private static final int BURST = 256;
    private static final int BURSTS_IN_FLIGHT = 4;
    private static final int TIMEOUT_MILLIS = 30_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private int seconds = 2;

    @Option(names = "--runs", paramLabel = "N", description = "Number of interleaved runs, after one warm-up run.")
    private int runs = 3;

    /** @param nextCount waits for the response to the oldest {@code requestCount} */
    private record Transport(Consumer<byte[]> send, Runnable requestCount, LongSupplier nextCount) {}

    @Override
    public void run() {
        if (seconds < 1 || runs < 1) {
            throw new IllegalArgumentException(
                    "--seconds and --runs must be 1 or more, but are " + seconds + " and " + runs);
        }
        Map<String, String> cluster = LocalCluster.isolated(List.of("127.0.0.1"));
        try (ChildJvm receiver = ChildJvm.start("512m", BusReceiver.class, JsonObject.mapFrom(cluster));
                ZContext zeroMq = new ZContext()) {
            Transport peer = connect(zeroMq, receiver.await("at"));
            receiver.discardOutput();
            Membership sender = BusReceiver.join("sender", cluster);
            Transport bus = connect(sender.node().vertx().eventBus());
            System.out.printf("%3s %14s %14s %7s%n", "KB", "event bus/s", "JeroMQ/s", "ratio");
            KILOBYTES.forEach(size -> compare(size, bus, peer));
            sender.leave().await();
        }
    }

    private void compare(int kilobytes, Transport bus, Transport peer) {
        byte[] message = new byte[kilobytes * 1_024];
        messagesPerSecond(bus, message);
        messagesPerSecond(peer, message);
        Runs pairs = new Runs();
        for (int run = 0; run < runs; run++) {
            pairs.add(messagesPerSecond(bus, message), messagesPerSecond(peer, message));
        }
        System.out.printf(
                Locale.ROOT, "%3d %,14.0f %,14.0f %7.2f%n", kilobytes, pairs.value(), pairs.baseline(), pairs.ratio());
    }

    private double messagesPerSecond(Transport transport, byte[] message) {
        long began = System.nanoTime();
        long bursts = 0;
        int inFlight = 0;
        while (inFlight > 0 || bursts == 0) {
            if (inFlight < BURSTS_IN_FLIGHT && System.nanoTime() - began < seconds * 1e9) {
                for (int i = 0; i < BURST; i++) {
                    transport.send().accept(message);
                }
                transport.requestCount().run();
                bursts++;
                inFlight++;
            } else {
                long count = transport.nextCount().getAsLong();
                if (count != BURST) {
                    throw new IllegalStateException(count + " of " + BURST + " messages have arrived");
                }
                inFlight--;
            }
        }
        return bursts * BURST * 1e9 / (System.nanoTime() - began);
    }

    private static Transport connect(EventBus bus) {
        Queue<Future<Message<Long>>> counts = new ArrayDeque<>();
        return new Transport(
                message -> bus.send(BusReceiver.ADDRESS, message),
                () -> counts.add(bus.request(BusReceiver.ADDRESS, new byte[0])),
                () -> counts.remove().await().body());
    }

    private static Transport connect(ZContext context, String address) {
        ZMQ.Socket socket = context.createSocket(SocketType.PAIR);
        socket.setHWM(0);
        socket.setReceiveTimeOut(TIMEOUT_MILLIS);
        socket.connect(address);
        return new Transport(socket::send, () -> socket.send(new byte[0]), () -> {
            byte[] count = socket.recv();
            return count == null ? 0 : ByteBuffer.wrap(count).getLong();
        });
    }
}
