package dev.bourse.sandbox.seal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The process that holds a sealed network. One thread makes the namespaces and opens the listeners in them. All other
 * threads stay in the machine's network, from where they pass each connection on. It is a process of its own because
 * only a process without threads can enter a user namespace.
 *
 * <p>It prints {@link #READY}, and reads the certificate as a line. Each further line is a {@link Request} with its
 * files, which it answers with {@link #DONE}. All else that it prints is for the user. At the end of its input, it
 * kills the programs and deletes its folder.
 */
public final class RelayApplication {
    /** Followed by the folder of the namespaces. */
    static final String READY = "READY ";

    static final String DONE = "DONE";

    /** Separates two lists of files in a request. */
    static final Path SEPARATOR = Path.of("--");

    /** The sandbox's listener, in the relay's folder. */
    static final String SOCKET = "sandbox.sock";

    /** In the relay's folder. It has the layers of the private file system, as long as there is one. */
    static final String STORE = "files";

    private static final int DNS_PORT = 53;
    private static final int BACKLOG = 1_024;
    private static final long LOOK_FOR_SOCKETS_MILLIS = 200;

    private final Path folder;
    private final Namespaces namespaces = new Namespaces();
    private final UnixSockets sockets = new UnixSockets(namespaces);
    private final HostNames names;
    private final DatagramChannel nameServer;
    private final Map<ServerSocketChannel, Route> listeners = new HashMap<>();
    private boolean allFilesArePrivate;

    /** What the relay does for a program that is about to start, or has ended. */
    enum Request {
        /** Covers these files with the trusted certificates. */
        TRUST,
        /** Hides the machine's Unix sockets, and these that the relay could not find itself. */
        HIDE_SOCKETS,
        /** Shows this terminal as /dev/tty, which a program in a new session could not open otherwise. */
        SHOW_TERMINAL,
        /** The files are where the program is likely to write, a separator, and the paths to write in place. */
        OPEN_PRIVATE_FILES,
        CLOSE_PRIVATE_FILES
    }

    /** Seals the calling thread off. */
    private RelayApplication(Path folder, List<Route> routes) throws IOException {
        this.folder = folder;
        names = new HostNames(
                routes, Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        Files.writeString(folder.resolve("hosts"), names.hostsFile());
        Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.0.1\nsearch .\n");
        Files.createDirectory(folder.resolve(STORE));
        coverHostNames();
        nameServer = DatagramChannel.open().bind(new InetSocketAddress(HostNames.LOCALHOST, DNS_PORT));
        Set<InetAddress> addresses = new HashSet<>(Set.of(HostNames.LOCALHOST));
        Set<InetSocketAddress> taken = new HashSet<>();
        for (Route route : routes) {
            InetAddress address = names.address(route);
            if (address instanceof Inet4Address && addresses.add(address)) {
                namespaces.addAddress(address);
            }
            InetSocketAddress server =
                    new InetSocketAddress(address, route.server().port());
            if (taken.add(server)) {
                listeners.put(ServerSocketChannel.open().bind(server, BACKLOG), route);
            }
        }
    }

    /** @param arguments the folder, and the routes */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        List<Route> routes = Stream.of(arguments).skip(1).map(Route::decode).toList();
        int code = 0;
        try {
            run(folder, routes);
        } catch (ExecutionException failure) {
            System.out.println(String.valueOf(failure.getCause()).replaceFirst("^[\\w.]+: ", ""));
            code = 1;
        } finally {
            delete(folder);
        }
        System.exit(code);
    }

    private static void run(Path folder, List<Route> routes)
            throws IOException, InterruptedException, ExecutionException {
        // A thread inherits the namespaces of the one that starts it, so this one must start none.
        ScheduledExecutorService inside = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("inside").factory());
        RelayApplication network =
                inside.submit(() -> new RelayApplication(folder, routes)).get();
        Path namespaces = inside.submit(network.namespaces::folder).get();
        System.out.println(READY + namespaces);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            String certificate = requests.readLine();
            if (certificate == null) {
                return;
            }
            ConnectionRelay relay =
                    new ConnectionRelay(VenueCertificate.decode(certificate), folder, System.out::println);
            network.listeners.forEach(relay::serve);
            relay.serve(network.nameServer, network.names);
            var _ = inside.scheduleWithFixedDelay(
                    network::hideNewSockets, 0, LOOK_FOR_SOCKETS_MILLIS, TimeUnit.MILLISECONDS);
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                List<String> words = List.of(line.split("\0", -1));
                List<Path> files = words.stream().skip(1).map(Path::of).toList();
                inside.submit(() -> network.serve(Request.valueOf(words.getFirst()), files))
                        .get();
                System.out.println(DONE);
            }
        } finally {
            Namespaces.killMembers(namespaces);
        }
    }

    private Request serve(Request request, List<Path> files) throws IOException {
        switch (request) {
            case TRUST -> {
                for (Path bundle : files) {
                    namespaces.cover(bundle, folder.resolve(TrustFiles.BUNDLE));
                }
            }
            case HIDE_SOCKETS -> hideSockets(files);
            case SHOW_TERMINAL -> namespaces.cover(Path.of("/dev/tty"), files.getFirst());
            case OPEN_PRIVATE_FILES -> {
                int separator = files.indexOf(SEPARATOR);
                openPrivateFiles(files.subList(0, separator), files.subList(separator + 1, files.size()));
            }
            case CLOSE_PRIVATE_FILES -> closePrivateFiles();
        }
        return request;
    }

    private void coverHostNames() throws IOException {
        namespaces.cover(Path.of("/etc/hosts"), folder.resolve("hosts"));
        namespaces.cover(Path.of("/etc/resolv.conf"), folder.resolve("resolv.conf"));
    }

    private void hideSockets(List<Path> further) throws IOException {
        // The search is slow, and no socket of the machine answers through an overlay.
        if (!allFilesArePrivate) {
            sockets.hideInUsualFolders();
        }
        sockets.hideBound();
        for (Path socket : further) {
            sockets.hide(socket);
        }
    }

    private void openPrivateFiles(List<Path> places, List<Path> inPlace) throws IOException {
        try {
            namespaces.enterCopy();
            allFilesArePrivate = inPlace.isEmpty();
            PrivateFileSystem files = new PrivateFileSystem(folder.resolve(STORE));
            namespaces.switchRoot(files.mount(Path.of("").toAbsolutePath(), places, inPlace));
            coverHostNames();
        } catch (IOException | UncheckedIOException failure) {
            closePrivateFiles();
            System.out.println("File isolation is unavailable. It needs Linux 5.12 with overlayfs ("
                    + failure.getMessage() + ").");
        }
    }

    private void closePrivateFiles() throws IOException {
        namespaces.leaveCopy();
        allFilesArePrivate = false;
    }

    private void hideNewSockets() {
        try {
            sockets.hideBound();
        } catch (IOException failure) {
            System.out.println("New Unix sockets are no longer hidden: " + failure.getMessage());
            throw new UncheckedIOException(failure);
        }
    }

    static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
