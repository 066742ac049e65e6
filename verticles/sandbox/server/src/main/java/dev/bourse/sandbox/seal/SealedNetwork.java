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
 * needs no root. It has no device but loopback, so only what its relay carries can leave it. Its programs cannot see or
 * signal other processes.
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

    private static final List<HostPort> VENUES =
            Dialects.ALL.stream().flatMap(dialect -> dialect.hosts().stream()).toList();

    /** As in {@code binance.us}, {@code binance.co.jp} and {@code binancefuture.com}. */
    private static final String DOMAIN_ENDING = "[a-z]*(\\.[a-z]+){1,2}\\.?";

    /** From 1.0.0.0 to 223.255.255.255. */
    private static final String UNICAST =
            "([1-9]\\d?|1\\d\\d|2[01]\\d|22[0-3])(\\.([1-9]?\\d|1\\d\\d|2[0-4]\\d|25[0-5])){3}";

    private static final String CURES = """
            Isolation requires Linux with user namespaces, and unshare and nsenter from util-linux 2.36 or newer.
              On Ubuntu 24.04 and GitHub's runners:  sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
              Where namespaces are disabled:         sudo sysctl -w user.max_user_namespaces=10000
              In Docker:  docker run --security-opt seccomp=unconfined --security-opt apparmor=unconfined \
            --security-opt systempaths=unconfined ...
              On macOS and Windows: use a Linux virtual machine, such as WSL 2.
            Or use --unsealed, which disables network, process and file isolation. The bot must then read \
            the address from BOURSE_URL, and nothing stops it from trading at the real venue.""";

    private final BufferedWriter requests;
    private final Semaphore answers = new Semaphore(0);
    private final TrustFiles trust;
    private final Path namespaces;
    private final Thread reader;
    private final Consumer<String> notices;
    private ProgramLauncher launcher = ProgramLauncher.ISOLATED_PROCESSES;
    private volatile boolean closed;

    private SealedNetwork(Process relay, VenueCertificate certificate, TrustFiles trust, Consumer<String> notices)
            throws IOException {
        this.trust = trust;
        this.notices = notices;
        requests = relay.outputWriter(StandardCharsets.UTF_8);
        BufferedReader lines = relay.inputReader(StandardCharsets.UTF_8);
        namespaces = awaitReady(lines);
        send(certificate.encode());
        reader = Thread.ofPlatform().daemon().name("sealed-network").start(() -> follow(lines));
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
        if (!System.getProperty("os.name").equals("Linux")) {
            throw cannotSeal("this machine runs " + System.getProperty("os.name"));
        }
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
            throw new IllegalArgumentException("--allow must not point to a real venue, but is '" + server + "'");
        }
        boolean isServer =
                HostNames.isAddress(host) ? host.equals("::1") || host.matches(UNICAST) : host.matches("[\\w.-]+");
        if (server.port() == 0 || !isServer) {
            throw new IllegalArgumentException(
                    "--allow must be a host name or IPv4 address with a port above 0, but is '" + server + "'");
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
        Program.Result isolated = Program.run(program(List.of("true")));
        killAll();
        if (isolated.code() != 0) {
            launcher = ProgramLauncher.SHARED_PROCESSES;
            Program.Result shared = Program.run(program(List.of("true")));
            if (shared.code() != 0) {
                close();
                throw cannotSeal(shared.text());
            }
            notices.accept("Warning: process isolation is unavailable ("
                    + isolated.text().lines().findFirst().orElse("")
                    + "), so the bot can see and kill your other processes. In Docker, add --security-opt"
                    + " systempaths=unconfined.");
        }
        return this;
    }

    private static StartFailure cannotSeal(String reason) {
        return new StartFailure("cannot isolate the bot: " + reason + "\n" + CURES);
    }

    private void follow(BufferedReader lines) {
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
                notices.accept("The network relay has exited, so the bot can no longer connect to anything.");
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
            throw new IOException("the isolated network has shut down");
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
        ProcessBuilder builder = new ProcessBuilder(launcher.command(namespaces, command));
        Map<String, String> environment = builder.environment();
        // No proxy can be reached, and one that is allowed would lead to the real venue.
        environment.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        trust.addTo(environment);
        return builder;
    }

    /** The main process of a program that was started from {@link #program}. */
    public ProcessHandle mainProcess(Process started) {
        return launcher.mainProcess(started);
    }

    /** Lets programs open this JVM's terminal, if any, as /dev/tty. Call it after {@link #isolateFiles}. */
    public void shareTerminal() throws IOException {
        for (String descriptor : List.of("0", "1", "2")) {
            Path device = Files.readSymbolicLink(Path.of("/proc/self/fd", descriptor));
            if (device.toString().matches("/dev/(pts/|tty)\\w+") && Files.exists(device)) {
                ask(Request.SHOW_TERMINAL, Stream.of(device));
                return;
            }
        }
    }

    /**
     * Like {@link #openPrivateFiles}, but with exceptions that are written in place.
     *
     * @throws StartFailure if this machine cannot isolate files
     */
    public FileChanges isolateFiles(List<String> command, WritablePaths writable) throws IOException {
        List<String> words = new ArrayList<>(command);
        writable.missing().forEach(path -> words.add(path.toString()));
        Path layers = mountPrivateFiles(words, writable.existing())
                .orElseThrow(() -> new StartFailure(
                        "the bot was not started, because it would change your real files. To allow that, use"
                                + " --write /"));
        return new FileChanges(new FileLayers(layers), namespaces.resolveSibling("root"), trust.folder(), writable);
    }

    @Override
    public Optional<Path> openPrivateFiles(List<String> command) throws IOException {
        Optional<Path> layers = mountPrivateFiles(command, List.of());
        if (layers.isEmpty()) {
            notices.accept(ONLY_A_COPY);
        }
        return layers;
    }

    private Optional<Path> mountPrivateFiles(List<String> command, List<Path> inPlace) throws IOException {
        Stream<String> places = Stream.of(
                        Stream.of(".", "/var/tmp", "/run/lock"),
                        Stream.of("HOME", "TMPDIR").map(System::getenv).filter(Objects::nonNull),
                        command.stream().map(word -> word.substring(word.indexOf('=') + 1)))
                .flatMap(Function.identity());
        List<Path> files =
                new ArrayList<>(places.flatMap(SealedNetwork::nearestFile).toList());
        files.add(RelayApplication.SEPARATOR);
        files.addAll(inPlace);
        ask(Request.OPEN_PRIVATE_FILES, files.stream());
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
