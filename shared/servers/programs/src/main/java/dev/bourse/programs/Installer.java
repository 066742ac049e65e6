package dev.bourse.programs;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a program on this machine, or else installs it into the user's cache: from Debian if the machine has apt, or
 * from conda-forge if it has a conda client. It never needs root, and changes nothing outside of the cache but what the
 * conda client keeps for itself. Blocks. Safe for all threads, and for processes that share the cache.
 */
public final class Installer {
    /** Written last, so that an interrupted installation does not count. It lists the packages. */
    private static final String COMPLETE = "packages.txt";
    /** Excludes other threads, which a file lock does not, because it belongs to the whole process. */
    private static final Object THREADS = new Object();

    private static final Pattern PACKAGE_URL = Pattern.compile("\"url\": *\"([^\"]+)\"");

    private final Path machine;
    private final List<Path> path;
    private final Path cache;
    private final Consumer<String> notes;
    private final Optional<DebianPackages> debian;

    /**
     * @param machine the root of the machine's folders
     * @param path the folders of the PATH
     */
    Installer(Path machine, List<Path> path, Path cache, Consumer<String> notes) {
        this.machine = machine;
        this.path = List.copyOf(path);
        this.cache = cache;
        this.notes = notes;
        this.debian = onPath("apt-get").map(apt -> new DebianPackages(apt, cache.resolve("apt")));
    }

    /**
     * The installer of this user. Its cache is {@code ~/.cache/bourse}, or {@code bourse} in {@code XDG_CACHE_HOME}.
     * That of root is {@code /var/cache/bourse}, because root runs PostgreSQL as a user who cannot enter root's home.
     *
     * @param notes receives one line for each installation, which the user should see
     */
    public static Installer ofThisUser(Consumer<String> notes) {
        String configured = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path caches = configured.isBlank() ? Path.of(home, ".cache") : Path.of(configured);
        List<Path> path = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .toList();
        Path cache =
                (isRoot() ? Path.of("/var/cache") : caches).toAbsolutePath().resolve("bourse");
        return new Installer(Path.of("/"), path, cache, notes);
    }

    /** Whether this process runs as root. */
    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** The best executable of a program, if the program is installed already. */
    public Optional<Path> find(ExternalProgram program) {
        return findAll(program).findFirst();
    }

    /** All suitable executables of a program: those of the machine, then the one in the cache. Checks them lazily. */
    public Stream<Path> findAll(ExternalProgram program) {
        Path folder = cache.resolve(program.id());
        Stream<Path> cached = Files.exists(folder.resolve(COMPLETE)) ? installedIn(folder, program) : Stream.empty();
        return Stream.concat(onMachine(program), cached).filter(program.check());
    }

    /**
     * Further files of a program: those of the machine, then those that were unpacked into the cache.
     *
     * @param pattern an absolute path, whose names can have a {@code *}
     */
    public Stream<Path> filesOf(ExternalProgram program, String pattern) {
        return Stream.of(machine, cache.resolve(program.id()).resolve("root"))
                .flatMap(root -> Folders.matching(root, pattern).stream());
    }

    /**
     * The executable of a program, which is installed first if it is missing. It needs no special environment.
     *
     * @throws MissingProgramException with what was tried, and the command that would install it
     */
    public Path provide(ExternalProgram program) {
        return find(program).orElseGet(() -> {
            try {
                return locked(() -> find(program).orElseGet(() -> install(program)));
            } catch (IOException unwritable) {
                throw missing(program, List.of("cannot write to " + cache + ": " + unwritable.getMessage()));
            }
        });
    }

    /**
     * Unpacks the newest versions of Debian's packages into a folder, with all that they depend on, as for an image.
     *
     * @return the name and the version of each package, with a space between them
     * @throws IOException if the machine has no apt, or with apt's message
     */
    public List<String> unpackDebian(List<String> packages, Path root) throws IOException {
        DebianPackages source = debian.orElseThrow(() -> new IOException("apt-get is not available"));
        return locked(() -> source.unpackAll(packages, root));
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private <T> T locked(Work<T> work) throws IOException {
        synchronized (THREADS) {
            Folders.create(cache);
            try (FileChannel lock =
                    FileChannel.open(cache.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                return work.run();
            }
        }
    }

    private Path install(ExternalProgram program) {
        Path folder = cache.resolve(program.id());
        List<String> failures = new ArrayList<>();
        return debian.filter(source -> !program.debian().isEmpty())
                .flatMap(source -> attempt(program, "Debian", () -> unpack(source, program, folder), failures))
                .or(() -> onPath("micromamba", "mamba", "conda")
                        .filter(client -> !program.conda().isEmpty())
                        .flatMap(client ->
                                attempt(program, "conda-forge", () -> createEnvironment(client, program), failures)))
                .orElseThrow(() -> missing(program, failures));
    }

    private Optional<Path> attempt(
            ExternalProgram program, String source, Work<List<String>> installation, List<String> failures) {
        Path folder = cache.resolve(program.id());
        notes.accept("installing " + program.title() + " from " + source + " into " + folder);
        try {
            Folders.delete(folder);
            List<String> packages = installation.run();
            Path executable = installedIn(folder, program)
                    .filter(program.check())
                    .findFirst()
                    .orElseThrow(
                            () -> new IOException("its packages contain no " + program.title() + " that runs here"));
            Files.write(folder.resolve(COMPLETE), packages);
            return Optional.of(executable);
        } catch (IOException failed) {
            failures.add(source + ": " + failed.getMessage());
            return Optional.empty();
        }
    }

    private List<String> unpack(DebianPackages source, ExternalProgram program, Path folder) throws IOException {
        Path root = folder.resolve("root");
        Folders.create(root);
        List<String> packages = source.unpackMissing(program.debian(), root);
        // The executable in a program's own folder comes first, since the one in /usr/bin may be a script that calls
        // it.
        Stream<Path> folders = Stream.concat(program.folders().stream(), Stream.of("/usr/bin"))
                .flatMap(pattern -> Folders.matching(root, pattern).stream());
        Optional<Path> unpacked = executables(program.names(), folders.toList()).findFirst();
        List<Path> programs = unpacked.isEmpty()
                // The packages have only libraries, so the program itself comes from the machine.
                ? onMachine(program).limit(1).toList()
                : Folders.matching(unpacked.get().resolveSibling(""), "/*").stream()
                        .filter(Installer::isProgram)
                        .toList();
        Launchers.write(root, programs, folder.resolve("bin"));
        return packages;
    }

    private List<String> createEnvironment(Path client, ExternalProgram program) throws IOException {
        Path folder = cache.resolve(program.id());
        conda(client, List.of("create", "--quiet", "--yes", "--prefix", folder.toString()), program.conda());
        for (String alone : program.alone()) {
            // Even with --no-deps, a client refuses a package whose dependencies it cannot find. An address it takes.
            Matcher found = PACKAGE_URL.matcher(conda(client, List.of("search", "--json"), List.of(alone)));
            if (!found.find()) {
                throw new IOException("it has no " + alone);
            }
            conda(
                    client,
                    List.of("install", "--quiet", "--yes", "--prefix", folder.toString()),
                    List.of(found.group(1)));
        }
        // The file of a package is NAME-VERSION-BUILD.json.
        return Folders.matching(folder, "/conda-meta/*.json").reversed().stream()
                .map(file -> file.getFileName().toString().replaceFirst("-([^-]+)-[^-]+$", " $1"))
                .toList();
    }

    private static String conda(Path client, List<String> action, List<String> packages) throws IOException {
        List<String> command = new ArrayList<>(List.of(client.toString()));
        command.addAll(action);
        command.addAll(List.of("--override-channels", "--channel", "conda-forge"));
        command.addAll(packages);
        return Subprocess.run(command);
    }

    private MissingProgramException missing(ExternalProgram program, List<String> failures) {
        String tried =
                failures.isEmpty() ? "" : ", and it could not be installed (" + String.join("; ", failures) + ")";
        return new MissingProgramException(
                program.title() + " was not found" + tried + ". Install it with: " + command(program));
    }

    private String command(ExternalProgram program) {
        if (debian.isPresent() && !program.debian().isEmpty()) {
            return "sudo apt-get install " + debianNames(program);
        }
        if (!program.homebrew().isEmpty() && (onPath("brew").isPresent() || isMac())) {
            return "brew install " + String.join(" ", program.homebrew());
        }
        return program.conda().isEmpty()
                ? "your system's package manager (the Debian package is " + debianNames(program) + ")"
                : "conda install --channel conda-forge "
                        + String.join(
                                " ",
                                Stream.concat(program.conda().stream(), program.alone().stream())
                                        .toList());
    }

    /** The Debian packages for a message. An apt pattern is reduced to its last exact name. */
    private static String debianNames(ExternalProgram program) {
        return program.debian().stream()
                .map(name -> name.replaceFirst(".*exact-name\\((.*?)\\).*", "$1"))
                .collect(Collectors.joining(" "));
    }

    private Stream<Path> onMachine(ExternalProgram program) {
        Stream<Path> others =
                program.folders().stream().flatMap(pattern -> Folders.matching(machine, pattern).stream());
        return executables(program.names(), Stream.concat(path.stream(), others).toList());
    }

    private static Stream<Path> installedIn(Path folder, ExternalProgram program) {
        Stream<Path> others = program.folders().stream().flatMap(pattern -> Folders.matching(folder, pattern).stream());
        return executables(
                program.names(),
                Stream.concat(Stream.of(folder.resolve("bin")), others).toList());
    }

    private Optional<Path> onPath(String... names) {
        return executables(List.of(names), path).findFirst();
    }

    private static Stream<Path> executables(List<String> names, List<Path> folders) {
        return names.stream()
                .flatMap(name -> folders.stream().map(folder -> folder.resolve(name)))
                .filter(Installer::isProgram);
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    private static boolean isMac() {
        return System.getProperty("os.name").startsWith("Mac");
    }
}
