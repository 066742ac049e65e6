package dev.bourse.history.confine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.bourse.platform.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Starts a Java program that can read only its own code and some folders. {@link Landlock} binds one thread, and a JVM
 * has a dozen before its program begins. So this small JVM restricts its main thread and replaces itself by the
 * program, whose threads all descend from that one.
 */
public final class LauncherApplication {
    private static final String END_OF_PATHS = "--";
    private static final int RLIMIT_CORE = 4;

    /** What the JVM and the C library read to learn about the machine. */
    private static final List<String> SYSTEM = List.of(
            "/lib",
            "/lib64",
            "/usr/lib",
            "/usr/lib64",
            "/etc/ld.so.cache",
            "/dev/random",
            "/dev/urandom",
            "/proc/self",
            "/proc/cpuinfo",
            "/proc/meminfo",
            "/sys/devices/system/cpu",
            "/sys/fs/cgroup");

    private LauncherApplication() {}

    /**
     * The command that runs a program of this class path. Where the system cannot restrict it, it runs unrestricted,
     * which {@link Confinement} finds out.
     *
     * @param writable a folder for its temporary files
     * @param readable folders that it can read. They must exist
     */
    public static List<String> command(Path writable, List<Path> readable, List<String> program) {
        if (!SystemCall.areKnown()) {
            return program;
        }
        List<String> command = JavaCommand.of(
                LauncherApplication.class,
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData");
        command.add(writable.toAbsolutePath().toString());
        readable.forEach(folder -> command.add(folder.toAbsolutePath().toString()));
        command.add(END_OF_PATHS);
        command.addAll(program);
        return command;
    }

    /** @param arguments the writable folder, the readable ones, {@code --}, and the command of the program */
    public static void main(String[] arguments) throws IOException {
        List<String> all = List.of(arguments);
        int end = all.indexOf(END_OF_PATHS);
        Set<Path> readable = code();
        Stream.concat(SYSTEM.stream(), all.subList(1, end).stream()).forEach(path -> readable.add(Path.of(path)));
        Arena arena = Arena.global();
        yieldToOthers(arena);
        try {
            Landlock.apply(readable, Path.of(all.getFirst()));
        } catch (IOException unavailable) {
            System.out.println("Landlock is not available: " + unavailable.getMessage());
        }
        List<String> program = all.subList(end + 1, all.size());
        Stream<String> environment =
                System.getenv().entrySet().stream().map(variable -> variable.getKey() + "=" + variable.getValue());
        SystemCall.EXECVE.call(
                arena.allocateFrom(program.getFirst()).address(),
                vector(arena, program.stream()),
                vector(arena, environment));
    }

    /** The program dumps no core, and is the first to be killed if memory is short. */
    private static void yieldToOthers(Arena arena) {
        try {
            SystemCall.PRLIMIT64.call(
                    0, RLIMIT_CORE, arena.allocate(JAVA_LONG, 2).address());
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
        } catch (IOException refused) {
            System.out.println("cannot set resource limits: " + refused.getMessage());
        }
    }

    /** The JDK, the native libraries and the class path. */
    private static Set<Path> code() throws IOException {
        Path jdk = Path.of(System.getProperty("java.home"));
        Set<Path> code = new LinkedHashSet<>(List.of(jdk));
        // Distributions link parts of the JDK to /etc.
        try (Stream<Path> links = Files.find(jdk, Integer.MAX_VALUE, (path, file) -> file.isSymbolicLink())) {
            links.forEach(code::add);
        }
        for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"))) {
            if (mapping.contains("/") && mapping.matches(".*\\.so[.\\d]*")) {
                code.add(Path.of(mapping.substring(mapping.indexOf('/'))).getParent());
            }
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            // An empty entry stands for the working folder, which has the secrets.
            if (!entry.isEmpty()) {
                code.addAll(withClassPath(Path.of(entry).toAbsolutePath()));
            }
        }
        return code;
    }

    /** An entry of the class path, and the entries that its manifest adds. */
    private static List<Path> withClassPath(Path entry) throws IOException {
        List<Path> paths = new ArrayList<>(List.of(entry));
        if (Files.isRegularFile(entry)) {
            try (JarFile jar = new JarFile(entry.toFile(), false)) {
                Manifest manifest = jar.getManifest();
                String more =
                        manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
                for (String url : more == null || more.isBlank()
                        ? new String[0]
                        : more.strip().split(" +", -1)) {
                    paths.add(Path.of(entry.toRealPath().toUri().resolve(url)));
                }
            }
        }
        return paths;
    }

    /** The address of an array of C strings that ends with a null pointer. */
    private static long vector(Arena arena, Stream<String> texts) {
        LongStream addresses = texts.mapToLong(text -> arena.allocateFrom(text).address());
        return arena.allocateFrom(
                        JAVA_LONG,
                        LongStream.concat(addresses, LongStream.of(0)).toArray())
                .address();
    }
}
