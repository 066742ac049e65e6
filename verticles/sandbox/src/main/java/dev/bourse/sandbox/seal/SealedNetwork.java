package dev.bourse.sandbox.seal;

import dev.bourse.dialect.Dialects;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.seal.RelayApplication.Request;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A network of Linux in which the host names of all dialects lead to a sandbox, and in which nothing else answers. It
 * needs no root. It has no device but loopback, so only what its relay carries can leave it.
 *
 * <pre>{@code
 * try (SealedNetwork network = SealedNetwork.open(sandbox, List.of(), System.err::println)) {
 *     network.program(List.of("node", "bot.js")).inheritIO().start().waitFor();
 * }
 * }</pre>
 *
 * <p>The network and its programs end with this JVM, even if that is killed.
 */
public final class SealedNetwork implements ProgramNetwork {
    /** The relay has a session of its own, so that it outlasts Ctrl-C while the program cancels its orders. */
    private static final List<String> NEW_USER_NAMESPACE = List.of("setsid", "unshare", "--user", "--map-root-user");

    /**
     * Joins the namespaces, where the caller is root. A further user namespace gives the program its usual ids back,
     * and leaves it no right to change network or mounts. Each step replaces the one before, so the program is the
     * caller's child.
     */
    private static final String ENTER = """
            exec nsenter --preserve-credentials --user="$0/user" --net="$0/net" --mount="$0/mnt" -- \\
              unshare --user --map-user="$(id -u)" --map-group="$(id -g)" --wd="$PWD" -- "$@"
            """;

    private static final List<HostPort> VENUES =
            Dialects.ALL.stream().flatMap(dialect -> dialect.hosts().stream()).toList();

    /** As in {@code binance.us}, {@code binance.co.jp} and {@code binancefuture.com}. */
    private static final String DOMAIN_ENDING = "[a-z]*(\\.[a-z]+){1,2}\\.?";

    /** From 1.0.0.0 to 223.255.255.255. */
    private static final String UNICAST =
            "([1-9]\\d?|1\\d\\d|2[01]\\d|22[0-3])(\\.([1-9]?\\d|1\\d\\d|2[0-4]\\d|25[0-5])){3}";

    private static final String CURES = """
            A sealed network needs Linux with user namespaces, and unshare and nsenter of util-linux 2.36 or newer.
              On Ubuntu 24.04 and GitHub's runners:  sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
              Where namespaces are switched off:     sudo sysctl -w user.max_user_namespaces=10000
              In Docker:  docker run --security-opt seccomp=unconfined --security-opt apparmor=unconfined ...
            Or give --unsealed. The program must then take its address from BOURSE_URL, and nothing keeps it \
            from the real venue.""";

    private final BufferedWriter requests;
    private final Semaphore answers = new Semaphore(0);
    private final TrustFiles trust;
    private final Path namespaces;
    private final Thread reader;
    private volatile boolean closed;

    private SealedNetwork(Process relay, VenueCertificate certificate, TrustFiles trust, Consumer<String> notices)
            throws IOException {
        this.trust = trust;
        requests = relay.outputWriter(StandardCharsets.UTF_8);
        BufferedReader lines = relay.inputReader(StandardCharsets.UTF_8);
        namespaces = awaitReady(lines);
        send(certificate.encode());
        reader = Thread.ofPlatform().daemon().name("sealed-network").start(() -> follow(lines, notices));
    }

    /**
     * Creates a network. A sandbox can have several.
     *
     * @param allowed further servers that its programs can reach, by the name and port that they have outside
     * @param notices gets a sentence for the user, once for each host that is refused, on another thread
     * @throws StartFailure with the cure, if this machine has no namespaces or forbids them
     * @throws IllegalArgumentException if a server cannot be allowed
     */
    public static SealedNetwork open(Sandbox sandbox, List<HostPort> allowed, Consumer<String> notices)
            throws IOException {
        allowed.forEach(SealedNetwork::requireAllowable);
        // The path of a Unix socket can have only about 100 bytes, which rules out some temporary folders.
        Path folder = Files.createTempDirectory(Path.of("/tmp"), "bourse-sealed-");
        try {
            VenueCertificate certificate = VenueCertificate.issue(
                    VENUES.stream().map(HostPort::host).distinct().toList());
            TrustFiles trust = TrustFiles.write(folder, certificate.authority(), !allowed.isEmpty());
            sandbox.listenSealed(folder.resolve(RelayApplication.SOCKET))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            return new SealedNetwork(start(folder, routes(sandbox, allowed)), certificate, trust, notices).tried();
        } catch (IOException | RuntimeException failure) {
            RelayApplication.delete(folder);
            throw failure;
        }
    }

    /** Refuses each host in a domain that is named after a venue, since a program could trade there with real money. */
    public static void requireAllowable(HostPort server) {
        String host = server.host().toLowerCase(Locale.ROOT);
        if (Dialects.ALL.stream().anyMatch(venue -> host.matches("(.*\\.)?" + venue.name() + DOMAIN_ENDING))) {
            throw new IllegalArgumentException("--allow must not lead to a real venue, but is '" + server + "'");
        }
        boolean isServer =
                HostNames.isAddress(host) ? host.equals("::1") || host.matches(UNICAST) : host.matches("[\\w.-]+");
        if (server.port() == 0 || !isServer) {
            throw new IllegalArgumentException("--allow must be the name or the IPv4 address of a server, with a port"
                    + " above 0, but is '" + server + "'");
        }
    }

    private static List<Route> routes(Sandbox sandbox, List<HostPort> allowed) {
        HostPort main = HostPort.parse(URI.create(sandbox.url()).getAuthority());
        List<Route> routes = new ArrayList<>(List.of(new Route(Route.Kind.SANDBOX, main)));
        VENUES.forEach(venue -> routes.add(new Route(Route.Kind.VENUE, venue)));
        Stream<Integer> ports = Stream.concat(
                Stream.of(sandbox.fixPort(), sandbox.binaryPort()),
                sandbox.traders().stream().skip(1).map(trader -> sandbox.front().port(trader.name())));
        Stream.concat(ports.map(main::withPort), allowed.stream())
                .forEach(server -> routes.add(new Route(Route.Kind.OUTSIDE, server)));
        return routes;
    }

    private static Process start(Path folder, List<Route> routes) {
        List<String> command = new ArrayList<>(NEW_USER_NAMESPACE);
        command.addAll(JavaCommand.of(
                RelayApplication.class,
                "-Xmx128m",
                "-Xmn8m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData"));
        command.add(folder.toString());
        routes.forEach(route -> command.add(route.encode()));
        try {
            return ChildProcess.withoutLog(new ProcessBuilder(command).redirectErrorStream(true));
        } catch (IOException missing) {
            throw cannotSeal(String.valueOf(missing.getMessage()));
        }
    }

    private static Path awaitReady(BufferedReader lines) throws IOException {
        List<String> errors = new ArrayList<>();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(RelayApplication.READY)) {
                return Path.of(line.substring(RelayApplication.READY.length()));
            }
            errors.add(line);
        }
        throw cannotSeal(String.join(" ", errors));
    }

    /** Otherwise a missing or old util-linux would look like a fault of the program. */
    private SealedNetwork tried() throws IOException {
        Program.Result result = Program.run(program(List.of("true")));
        if (result.code() != 0) {
            close();
            throw cannotSeal(result.text());
        }
        return this;
    }

    private static StartFailure cannotSeal(String reason) {
        return new StartFailure("cannot seal the program off: " + reason + "\n" + CURES);
    }

    private void follow(BufferedReader lines, Consumer<String> notices) {
        try (Stream<String> all = lines.lines()) {
            all.forEach(line -> {
                if (line.equals(RelayApplication.DONE)) {
                    answers.release();
                } else {
                    notices.accept(line);
                }
            });
        } finally {
            if (!closed) {
                notices.accept("The relay of the sealed network has ended, so the program reaches nothing any more.");
            }
            closed = true;
            answers.release();
        }
    }

    private synchronized void ask(Request request, Stream<Path> files) throws IOException {
        if (!closed) {
            send(Stream.concat(Stream.of(request.name()), files.map(Path::toString))
                    .filter(word -> !word.contains("\n") && !word.contains("\r"))
                    .collect(Collectors.joining("\0")));
            answers.acquireUninterruptibly();
        }
        if (closed) {
            throw new IOException("the sealed network has ended");
        }
    }

    private void send(String line) throws IOException {
        requests.write(line + "\n");
        requests.flush();
    }

    @Override
    public ProcessBuilder program(List<String> command) throws IOException {
        ask(Request.HIDE_SOCKETS, UnixSockets.boundInWorkingFolders());
        ask(Request.TRUST, TrustFiles.bundlesOf(command));
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of("sh", "-c", ENTER, namespaces.toString()), command.stream())
                        .toList());
        Map<String, String> environment = builder.environment();
        // No proxy can be reached, and one that is allowed would lead to the real venue.
        environment.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        trust.addTo(environment);
        return builder;
    }

    @Override
    public Optional<Path> openPrivateFiles(List<String> command) throws IOException {
        Stream<String> places = Stream.of(
                        Stream.of(".", "/var/tmp", "/run/lock"),
                        Stream.of("HOME", "TMPDIR").map(System::getenv).filter(Objects::nonNull),
                        command.stream().map(word -> word.substring(word.indexOf('=') + 1)))
                .flatMap(Function.identity());
        ask(Request.OPEN_PRIVATE_FILES, places.flatMap(SealedNetwork::nearestFile));
        Path store = trust.folder().toRealPath().resolve(RelayApplication.STORE);
        Path layers = SmallFolder.below(namespaces.resolveSibling("root"), store);
        try (Stream<Path> each = Files.list(layers)) {
            return each.findAny().map(_ -> layers);
        }
    }

    /** The real path of the file that a word names, or of the nearest folder above it that exists. */
    private static Stream<Path> nearestFile(String word) {
        try {
            return Stream.of(Stream.iterate(Path.of(word).toAbsolutePath(), Path::getParent)
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow()
                    .toRealPath());
        } catch (IOException | InvalidPathException noFile) {
            return Stream.empty();
        }
    }

    @Override
    public void closePrivateFiles() throws IOException {
        if (!closed) {
            killAll();
            ask(Request.CLOSE_PRIVATE_FILES, Stream.empty());
        }
    }

    @Override
    public void killAll() throws IOException {
        if (!closed) {
            Namespaces.killMembers(namespaces);
        }
    }

    /** Kills the programs that still run. Returns after the last notice. */
    @Override
    public void close() throws IOException {
        closed = true;
        try {
            requests.close();
            reader.join();
            // A relay that was killed has left its files.
            RelayApplication.delete(trust.folder());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
