package dev.bourse.bench.cluster;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** One group of the analysis in its own JVM. Its metrics come from its management port. Used by one thread. */
final class GroupJvm implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final long TIMEOUT_NANOS = 300_000_000_000L;

    private final String name;
    private final ChildJvm jvm;
    private final String management;

    private GroupJvm(String name, ChildJvm jvm, int port) {
        this.name = name;
        this.jvm = jvm;
        this.management = "http://127.0.0.1:" + port;
    }

    /** Starts the process and waits until it is alive. It can become ready only when the other groups run. */
    static GroupJvm start(String name, Class<?> application, List<String> flags, List<String> settings) {
        int port = FreePorts.tcp();
        List<Object> arguments = new ArrayList<>(settings);
        arguments.add("--management.port=" + port);
        ChildJvm child = ChildJvm.start(flags, application, arguments.toArray());
        child.discardOutput();
        GroupJvm group = new GroupJvm(name, child, port);
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (!group.alive()) {
            if (System.nanoTime() - deadline > 0) {
                group.close();
                throw new IllegalStateException(name + " did not start within 300 s");
            }
            Pause.millis(250);
        }
        return group;
    }

    String name() {
        return name;
    }

    long cpuNanos() {
        return jvm.cpuNanos();
    }

    /** Returns the sum of all metrics whose name and labels begin with this text. */
    double metric(String beginning) {
        return get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(beginning))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Override
    public void close() {
        jvm.close();
    }

    private boolean alive() {
        try {
            return get("/health/live").statusCode() == 200;
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    private HttpResponse<String> get(String path) {
        try {
            return HTTP.send(
                    HttpRequest.newBuilder(URI.create(management + path)).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException failed) {
            throw new UncheckedIOException(name + " does not answer", failed);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ended);
        }
    }
}
