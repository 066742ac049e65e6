package dev.bourse.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Unpacks Debian's packages into a folder, without root. It uses the sources and the keys of the machine's apt, but
 * lists of its own, because those of the machine are often missing or stale, and only root could update them. No script
 * of a package runs. Blocks. The caller holds the lock of the cache.
 */
final class DebianPackages {
    /**
     * Packages that are never unpacked, because a newer C library does not work with the machine's loader. Within a
     * release of Debian, the machine's older library will do.
     */
    private static final Set<String> OF_THE_MACHINE = Set.of("libc6", "libc-bin");

    private static final Duration LISTS_LAST = Duration.ofMinutes(10);

    private final Path apt;
    private final Path state;
    private boolean updated;
    private long updatedNanos;

    /**
     * @param apt the program apt-get
     * @param state the folder of the lists and the downloads
     */
    DebianPackages(Path apt, Path state) {
        this.apt = apt;
        this.state = state;
    }

    /** Unpacks packages and any of their dependencies that the machine lacks. Returns each one's name and version. */
    List<String> unpackMissing(List<String> packages, Path root) throws IOException {
        return unpack(packages, root, List.of("--reinstall"), OF_THE_MACHINE);
    }

    /** Unpacks packages and all that they need. Returns each one's name and version. */
    List<String> unpackAll(List<String> packages, Path root) throws IOException {
        return unpack(packages, root, List.of("-o", "Dir::State::status=/dev/null"), Set.of());
    }

    private List<String> unpack(List<String> packages, Path root, List<String> options, Set<String> left)
            throws IOException {
        Path archives = state.resolve("archives");
        Folders.delete(archives);
        Folders.create(archives.resolve("partial"));
        try {
            update();
            List<String> download = new ArrayList<>(options);
            download.addAll(List.of("install", "--download-only", "--no-install-recommends", "--yes"));
            download.addAll(packages);
            apt(download);
            List<String> unpacked = new ArrayList<>();
            for (Path file : debs(archives)) {
                // The file is NAME_VERSION_ARCHITECTURE.deb.
                String[] parts = file.getFileName().toString().split("_", -1);
                if (!left.contains(parts[0])) {
                    Subprocess.run("dpkg-deb", "--extract", file.toString(), root.toString());
                    unpacked.add(parts[0] + " " + parts[1].replace("%3a", ":"));
                }
            }
            return unpacked;
        } finally {
            Folders.delete(archives);
        }
    }

    private void update() throws IOException {
        if (updated && System.nanoTime() - updatedNanos < LISTS_LAST.toNanos()) {
            return;
        }
        Folders.create(state.resolve("lists/partial"));
        try {
            apt(List.of("update"));
            updated = true;
            updatedNanos = System.nanoTime();
        } catch (IOException ignored) {
            // One broken third-party source fails the whole update. If Debian's lists are missing, the download reports
            // it.
        }
    }

    private void apt(List<String> arguments) throws IOException {
        // apt reads this file after the machine's configuration, whose hooks would change the machine's cache.
        Path configuration = Files.writeString(state.resolve("apt.conf"), """
            Dir::State::Lists "%1$s/lists";
            Dir::Cache "%1$s";
            Dir::Cache::Archives "%1$s/archives";
            Debug::NoLocking "true";
            Acquire::Languages "none";
            Acquire::Retries "3";
            #clear APT::Update::Pre-Invoke;
            #clear APT::Update::Post-Invoke;
            #clear APT::Update::Post-Invoke-Success;
            """.formatted(state));
        List<String> command = new ArrayList<>(List.of(apt.toString(), "-qq", "-c", configuration.toString()));
        command.addAll(arguments);
        Subprocess.run(command);
    }

    private static List<Path> debs(Path archives) throws IOException {
        try (Stream<Path> files = Files.list(archives)) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .sorted()
                    .toList();
        }
    }
}
