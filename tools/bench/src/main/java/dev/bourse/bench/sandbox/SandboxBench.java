package dev.bourse.bench.sandbox;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bourse bench sandbox}: starts a sandbox and {@code bourse run} from the release archive, in turns. */
@Command(
        name = "sandbox",
        description = "Start, memory and reset of the sandbox beside 'bourse run', from the release.")
public final class SandboxBench implements Callable<Integer> {
    private static final int RESETS = 5;
    private static final int SETTLING_SECONDS = 5;
    private static final int PATIENCE_MINUTES = 5;

    @Option(names = "--runs", paramLabel = "N", description = "Starts of each contender, whose median counts.")
    private int runs = 3;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting of 'bourse run'.")
    private List<String> settings = new ArrayList<>();

    private final List<Long> resets = new ArrayList<>();

    /** @param ready a part of the line by which it says that it is ready */
    private record Launch(List<String> arguments, String ready, List<Long> millis, List<Long> megabytes) {
        Launch(List<String> arguments, String ready) {
            this(arguments, ready, new ArrayList<>(), new ArrayList<>());
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1) {
            throw new IllegalArgumentException("--runs is " + runs + ", allowed is 1 or more");
        }
        List<String> arguments = new ArrayList<>(List.of("run", "--node.supervised=true", "--log.console=true"));
        settings.forEach(setting -> arguments.add("--" + setting));
        Launch whole = new Launch(arguments, "up after");
        Launch sandbox = new Launch(List.of("sandbox", "--json", "--until-eof"), "\"token\"");
        // The servers of a run by root belong to another user.
        Path release = Files.setPosixFilePermissions(
                Files.createTempDirectory("bourse-bench"), PosixFilePermissions.fromString("rwxr-xr-x"));
        try {
            Program.runOrThrow("tar", "-xzf", archive().toString(), "--strip-components=1", "-C", release.toString());
            for (int run = 0; run < runs; run++) {
                measure(whole, release);
                measure(sandbox, release);
            }
        } finally {
            IoUtil.delete(release.toFile(), true);
        }
        compare("ready, ms", sandbox.millis(), "run", whole.millis());
        compare("memory, MB", sandbox.megabytes(), "run", whole.megabytes());
        compare("reset, ms", resets, "start", sandbox.millis());
        return 0;
    }

    private static Path archive() throws IOException {
        Path folder = Files.createDirectories(Path.of(System.getProperty("bourse.root", "."), "target", "release"));
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(folder, "*.tar.gz")) {
            for (Path archive : archives) {
                return archive;
            }
        }
        throw new IllegalArgumentException(folder + " has no archive: './bourse release' makes it");
    }

    private void measure(Launch launch, Path release) throws IOException, InterruptedException {
        Path folder = Files.createDirectory(release.resolve("empty"));
        ProcessBuilder command =
                new ProcessBuilder(release.resolve("bin/bourse").toString()).directory(folder.toFile());
        command.command().addAll(launch.arguments());
        BlockingQueue<String> ready = new LinkedBlockingQueue<>();
        long began = System.nanoTime();
        ChildProcess child = ChildProcess.start(command, folder.resolve("log"), line -> {
            if (line.contains(launch.ready())) {
                ready.add(line);
            }
        });
        child.logged().thenRun(() -> ready.add(""));
        try {
            String line = ready.poll(PATIENCE_MINUTES, TimeUnit.MINUTES);
            launch.millis().add(millisSince(began));
            if (line == null || child.process().waitFor(SETTLING_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(launch.arguments() + " does not run: " + Files.readString(folder.resolve("log")));
            }
            launch.megabytes().add(megabytes(child.process().toHandle()));
            if (launch.arguments().contains("sandbox")) {
                reset(new JsonObject(line));
            }
        } finally {
            child.process().getOutputStream().close();
            child.process().waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES);
            child.process().destroyForcibly();
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** A reset lasts until a book has been read, so that it includes whatever starts at its first use. */
    private void reset(JsonObject sandbox) throws IOException, InterruptedException {
        URI url = URI.create(sandbox.getString("url"));
        HttpRequest book = HttpRequest.newBuilder(url.resolve("/api/v3/depth?symbol=BTCUSDT"))
                .build();
        HttpRequest reset = HttpRequest.newBuilder(url.resolve("/v1/sandbox/reset"))
                .header("Authorization", "Bearer " + sandbox.getString("token"))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            send(client, book);
            for (int turn = 0; turn < RESETS; turn++) {
                long began = System.nanoTime();
                send(client, reset);
                send(client, book);
                resets.add(millisSince(began));
            }
        }
    }

    private static void send(HttpClient client, HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(request + " has failed: " + response.body());
        }
    }

    /** Of a process and its servers. The proportional set size of Linux counts a page that they share once. */
    private static long megabytes(ProcessHandle root) throws IOException {
        long kilobytes = 0;
        for (ProcessHandle process :
                Stream.concat(Stream.of(root), root.descendants()).toList()) {
            kilobytes += Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kilobytes * 1_024 / 1_000_000;
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private static void compare(String what, List<Long> own, String peer, List<Long> others) {
        System.out.printf(
                Locale.ROOT,
                "%-11s sandbox %,6d  %-5s %,6d  ratio %.2f  of %s and %s%n",
                what,
                median(own),
                peer,
                median(others),
                (double) median(own) / median(others),
                own,
                others);
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
