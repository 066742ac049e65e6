package dev.bourse.release;

import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** The steps of a release for which Maven has no plugin. It runs in the root of the tree. */
public final class ReleaseApplication {
    private static final String NOTICES = "THIRD-PARTY-NOTICES.txt";

    private final Path root = Path.of("").toAbsolutePath();
    private final Path release = root.resolve("target/release");
    private final Path archive = root.resolve("tools/release/target/archive");
    private final Path imageWork = root.resolve("tools/release/target/image");
    private final Installer installer = Installer.ofThisUser(ReleaseApplication::tell);
    private final String version;
    private final String name;

    private ReleaseApplication(String version) {
        this.version = version;
        this.name = "bourse-" + version;
    }

    /** @param arguments {@code begin} before Maven makes the archives, else {@code complete}, and the version */
    public static void main(String[] arguments) throws IOException, InterruptedException, GeneralSecurityException {
        ReleaseApplication application = new ReleaseApplication(arguments[1]);
        if (arguments[0].equals("begin")) {
            application.begin();
        } else {
            application.complete();
        }
    }

    private void begin() throws IOException {
        Program.runOrThrow("rm", "-rf", release.toString(), archive.toString(), imageWork.toString());
        BillOfMaterials bill = BillOfMaterials.ofLibraries(root);
        keepOnly(bill.jars(), root.resolve("tools/cli/target/lib"));
        Files.writeString(Files.createDirectories(release).resolve(NOTICES), Notices.of(root, bill.libraries()));

        Path sandbox = root.resolve("tools/crashtest/target");
        List<String> jars = classPath(sandbox.resolve("bourse-crashtest-program.jar"));
        keepOnly(jars, sandbox.resolve("lib"));
        Files.writeString(Files.createDirectories(archive).resolve(NOTICES), Notices.of(root, bill.librariesOf(jars)));
    }

    /** Maven leaves the libraries of earlier builds in the folder. */
    private static void keepOnly(List<String> jars, Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path jar : files.toList()) {
                if (!jars.contains(jar.getFileName().toString())) {
                    Files.delete(jar);
                }
            }
        }
    }

    /** The names of the jars in a program's manifest. */
    static List<String> classPath(Path program) throws IOException {
        try (JarFile jar = new JarFile(program.toFile())) {
            String entries = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return List.of(entries.replace("lib/", "").split(" "));
        }
    }

    private void complete() throws IOException, InterruptedException, GeneralSecurityException {
        BillOfMaterials bill = BillOfMaterials.ofLibraries(root);
        collect(archive.resolve(name + ".tar.gz"), release);
        collect(archive.resolve("bourse-sandbox-" + version + ".tar.gz"), release);
        packLinuxSandbox();
        collectFatJars();
        packClients();
        bill.addBundled(BundledLibraries.read(root));
        writeImage(bill);
        bill.addOnlyIn(
                "image, Linux sandbox archive",
                "generic",
                "openjdk",
                Runtime.version().toString());
        bill.write(release.resolve(name + ".cdx.json"));
        writeChecksums();
    }

    /** The portable sandbox archive plus a Java runtime, named after the processor as {@code uname -m} prints it. */
    private void packLinuxSandbox() throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            tell("THE RELEASE IS MISSING THE LINUX SANDBOX ARCHIVE, which must be built on Linux");
            return;
        }
        String sandbox = "bourse-sandbox-" + version;
        Path file = release.resolve(sandbox + "-linux-" + Program.runOrThrow("uname", "-m") + ".tar.gz");
        run(archive, "tar", "-xzf", sandbox + ".tar.gz");
        JavaRuntime.link(archive.resolve(sandbox).resolve("runtime"));
        run(archive, "tar", "--owner=0", "--group=0", "--mode=u+w,go=rX", "-czf", file.toString(), sandbox);
    }

    private void collectFatJars() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("verticles"), 4)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(version + "-fat.jar"))
                    .toList()) {
                collect(jar, release.resolve("jars"));
            }
        }
    }

    private void packClients() throws IOException {
        Path clients = release.resolve("clients");
        collectLibrary("clients/java", "bourse-client", clients);
        collectLibrary("clients/junit", "bourse-junit", clients);
        Path typescript = root.resolve("clients/typescript");
        run(typescript, "npm", "ci", "--prefer-offline", "--no-audit", "--no-fund");
        run(typescript, "npm", "pack", "--pack-destination", clients.toString());
        try {
            String python = installer.provide(Programs.PANDAS).toString();
            String wheel =
                    "import sys, flit_core.buildapi as b; b.build_wheel(sys.argv[1]); b.build_sdist(sys.argv[1])";
            run(root.resolve("clients/python"), python, "-c", wheel, clients.toString());
        } catch (MissingProgramException missing) {
            tell("THE RELEASE IS MISSING THE PYTHON CLIENT: " + missing.getMessage());
        }
    }

    private void collectLibrary(String module, String artifact, Path folder) throws IOException {
        Path built = root.resolve(module).resolve("target");
        collect(built.resolve(artifact + "-" + version + ".jar"), folder);
        Files.copy(built.resolve(artifact + ".pom"), folder.resolve(artifact + "-" + version + ".pom"));
    }

    private void writeImage(BillOfMaterials bill) throws IOException, InterruptedException {
        ContainerImage image = new ContainerImage(imageWork);
        List<String> packages;
        try {
            packages = image.fetchPackages(installer);
        } catch (IOException noDebian) {
            tell("THE RELEASE IS MISSING THE IMAGE, which is built from Debian packages: " + noDebian.getMessage());
            return;
        }
        image.write(archive.resolve(name).resolve(name), version, release.resolve(name + "-image.tar"));
        packages.stream()
                .map(line -> line.split(" ", 2))
                .forEach(words -> bill.addOnlyIn("image", "deb/debian", words[0], words[1]));
    }

    /** In the format of {@code sha256sum}. It also lets all users read the files, whatever the umask is. */
    private void writeChecksums() throws IOException, GeneralSecurityException {
        StringBuilder lines = new StringBuilder();
        try (Stream<Path> files = Files.walk(release)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
                lines.append(HexFormat.of().formatHex(digest.digest()) + "  " + release.relativize(file) + "\n");
            }
        }
        Files.writeString(release.resolve("SHA256SUMS"), lines);
        Program.runOrThrow("chmod", "-R", "a+rX", release.toString());
    }

    private static void collect(Path file, Path folder) throws IOException {
        Files.copy(file, Files.createDirectories(folder).resolve(file.getFileName()));
    }

    private static void run(Path folder, String... command) throws IOException {
        Program.Result result = Program.run(new ProcessBuilder(command).directory(folder.toFile()));
        if (result.code() != 0) {
            throw new IOException(String.join(" ", command) + " failed in " + folder + ": " + result.text());
        }
    }

    private static void tell(String note) {
        System.err.println("bourse: " + note);
    }
}
