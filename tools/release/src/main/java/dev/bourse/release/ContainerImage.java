package dev.bourse.release;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import dev.bourse.programs.Installer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The container image of all groups. It has no base image: its layers are a few libraries of Debian, a Java runtime
 * made by {@code jlink}, the libraries of Bourse, and Bourse. Those that change least come first.
 */
final class ContainerImage {
    /** The C and C++ libraries for the JVM, DuckDB and ONNX, the locale C.UTF-8, and a shell for the script. */
    private static final List<String> DEBIAN =
            List.of("libc6", "libstdc++6", "zlib1g", "libc-bin", "busybox-static", "base-files");

    private static final Pattern NEEDED_OF_DEBIAN =
            Pattern.compile("(usr/)?lib(64|/[^/]*-linux-[^/]*)?/[^/]*\\.so[.0-9]*"
                    + "|usr/lib/locale/.*|etc/(os-release|debian_version|nsswitch.conf)"
                    + "|usr/share/doc/[^/]*/copyright|usr/share/common-licenses/.*");

    private static final String USER = "65532:65532";
    private static final String HOME = "/opt/bourse";

    private final Path work;
    private final Path debian;

    /** @param work an empty folder */
    ContainerImage(Path work) {
        this.work = work;
        this.debian = work.resolve("debian");
    }

    /** Fetches Debian's packages, and returns each one's name and version. */
    List<String> fetchPackages(Installer installer) throws IOException {
        return installer.unpackDebian(DEBIAN, Files.createDirectories(debian));
    }

    /**
     * Writes the image as a file for {@code docker load}, after {@link #fetchPackages}.
     *
     * @param program the unpacked archive
     */
    void write(Path program, String version, Path file) throws IOException, InterruptedException {
        Path java = work.resolve("java");
        JavaRuntime.link(java);
        Predicate<String> isLibrary = name -> name.startsWith("lib/lib/") && !name.startsWith("lib/lib/bourse-");
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        JibContainerBuilder image = Jib.fromScratch()
                .setPlatforms(Set.of(new Platform(architecture, "linux")))
                .addFileEntriesLayer(system())
                .addFileEntriesLayer(layer(java, "/opt/java", name -> true).build())
                .addFileEntriesLayer(layer(program, HOME, isLibrary).build())
                .addFileEntriesLayer(layer(program, HOME, isLibrary.negate().and(name -> !name.startsWith("k8s/")))
                        .build())
                .setEnvironment(Map.of(
                        "PATH", HOME + "/bin:/opt/java/bin:/bin",
                        "JAVA_HOME", "/opt/java",
                        "LANG", "C.UTF-8",
                        "BOURSE_HEAP", "70%"))
                .setLabels(
                        Map.of("org.opencontainers.image.title", "Bourse", "org.opencontainers.image.version", version))
                .setUser(USER)
                .setWorkingDirectory(AbsoluteUnixPath.get("/data"))
                .setExposedPorts(Port.tcp(8080))
                .setEntrypoint(HOME + "/bin/bourse")
                .setProgramArguments("run");
        try {
            // The manifests name the version that is being prepared.
            image.containerize(Containerizer.to(TarImage.at(file).named("bourse:" + version.replace("-SNAPSHOT", "")))
                    .setOfflineMode(true)
                    .setBaseImageLayersCache(work.resolve("layers"))
                    .setApplicationLayersCache(work.resolve("layers")));
        } catch (InvalidImageReferenceException
                | RegistryException
                | CacheDirectoryCreationException
                | ExecutionException failed) {
            throw new IOException("cannot write " + file + ": " + failed.getMessage(), failed);
        }
    }

    private FileEntriesLayer system() throws IOException {
        FileEntriesLayer.Builder layer = layer(debian, "", NEEDED_OF_DEBIAN.asMatchPredicate());
        // Since Debian 13, /bin and /lib are links to folders of /usr. A layer of Jib has no links.
        if (Files.isSymbolicLink(debian.resolve("lib"))) {
            try (Stream<Path> files = Files.walk(debian.resolve("usr"), 2)) {
                for (Path loader : files.filter(
                                file -> file.getFileName().toString().startsWith("ld-linux"))
                        .toList()) {
                    add(layer, followed(loader), "/" + debian.resolve("usr").relativize(loader));
                }
            }
        }
        add(layer, debian.resolve("bin/busybox"), "/bin/sh");
        add(layer, debian.resolve("bin/busybox"), "/bin/busybox");
        String users = "root:x:0:0::/:/bin/sh\nbourse:x:" + USER + "::/data:/bin/sh\n";
        add(layer, Files.writeString(work.resolve("passwd"), users), "/etc/passwd");
        add(layer, Files.writeString(work.resolve("group"), "root:x:0:\nbourse:x:65532:\n"), "/etc/group");
        for (String folder : List.of("/data", "/tmp")) {
            layer.addEntry(
                    Files.createDirectories(work.resolve("empty")),
                    AbsoluteUnixPath.get(folder),
                    FilePermissions.fromOctalString(folder.equals("/tmp") ? "777" : "700"),
                    FileEntriesLayer.DEFAULT_MODIFICATION_TIME,
                    USER);
        }
        return layer.build();
    }

    private FileEntriesLayer.Builder layer(Path folder, String target, Predicate<String> wanted) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                String name = folder.relativize(file).toString();
                if (wanted.test(name) && Files.isRegularFile(followed(file))) {
                    add(layer, followed(file), target + "/" + name);
                }
            }
        }
        return layer;
    }

    /** An absolute link in one of Debian's packages means the image's root, and not that of this machine. */
    private Path followed(Path file) throws IOException {
        if (!Files.isSymbolicLink(file)) {
            return file;
        }
        Path target = Files.readSymbolicLink(file);
        return followed(target.isAbsolute() ? Path.of(debian + target.toString()) : file.resolveSibling(target));
    }

    private static void add(FileEntriesLayer.Builder layer, Path file, String target) {
        layer.addEntry(
                file,
                AbsoluteUnixPath.get(target),
                FilePermissions.fromOctalString(Files.isExecutable(file) ? "755" : "644"));
    }
}
