package dev.bourse.cli.aot;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Clock;
import dev.bourse.programs.Folders;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The process that writes an AOT cache. It is a separate process so that it can clean up after its parent is killed:
 * when its standard input closes or it gets a signal, it stops the training and deletes the temporary directory.
 *
 * <p>Each cache has a directory {@code aot/KEY}, with the cache file, its checksum, a link to its jar, and the log of a
 * failed training. A lock on {@code aot} allows one trainer per user.
 */
final class Trainer {
    private static final String JAR_LINK = "jar";
    private static final String LOG = "training.log";
    private static final Duration RETRY_AFTER = Duration.ofDays(1);
    private static final long STEP_TIMEOUT_MINUTES = 15;
    private static final long SERVER_TIMEOUT_SECONDS = 5;
    private static final int SIGINT_EXIT_CODE = 130;

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final Path file;
    private final String java;
    private final Path flags;
    private final Path jar;
    private final Path entry;
    private final Path entries;
    private final Path work;
    private final Path log;

    private Trainer(Path file, String java, Path flags, Path jar) {
        this.file = file.toAbsolutePath();
        this.java = java;
        this.flags = flags;
        this.jar = jar;
        entry = Objects.requireNonNull(this.file.getParent());
        entries = Objects.requireNonNull(entry.getParent());
        work = entries.resolve("tmp");
        log = entry.resolve(LOG);
    }

    /** The arguments are the cache file, the {@code java} executable, the directory of the flag files, and the jar. */
    public static void main(String[] arguments) {
        Trainer trainer =
                new Trainer(Path.of(arguments[0]), arguments[1], Path.of(arguments[2]), Path.of(arguments[3]));
        CompletableFuture<Void> cleanedUp = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            trainer.stopped.complete(null);
            cleanedUp.join();
        }));
        Thread.ofPlatform().daemon().start(trainer::stopAtEndOfInput);
        try {
            System.out.println(trainer.run());
        } catch (IOException | RuntimeException failed) {
            System.out.println("cannot train the AOT cache in " + trainer.entries + ": " + failed);
        } finally {
            cleanedUp.complete(null);
        }
    }

    private void stopAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException ignored) {
            // A broken pipe also means that the parent has exited.
        }
        stopped.complete(null);
    }

    /** Returns the outcome as a log line. */
    private String run() throws IOException {
        // The parent directory also has PostgreSQL, which root runs as another user.
        Folders.create(Objects.requireNonNull(entries.getParent()));
        try (var _ = FolderLock.acquire(PrivateFiles.folder(entries))) {
            deleteStaleEntries();
            if (Files.exists(log)
                    && Clock.SYSTEM.millis() - Files.getLastModifiedTime(log).toMillis() < RETRY_AFTER.toMillis()) {
                return "not training the AOT cache: it failed less than a day ago, see " + log;
            }
            if (Files.notExists(entry)) {
                Files.createSymbolicLink(PrivateFiles.folder(entry).resolve(JAR_LINK), jar);
            }
            PrivateFiles.folder(work);
            // The log exists from here on, so that a training that gets this process killed also counts as failed.
            Files.writeString(
                    log, "This training failed or was killed. Delete this file to retry before a day has passed.\n");
            try {
                String outcome =
                        isUsable(file) ? "the AOT cache " + file + " is incompatible with this JVM's options" : train();
                Files.delete(log);
                return outcome;
            } catch (CancellationException cancelled) {
                Files.delete(log);
                return "stopped training the AOT cache";
            } finally {
                Folders.delete(work);
            }
        }
    }

    /** Keeps one cache per existing jar. The temporary directory of a killed trainer has no link, so it goes too. */
    private void deleteStaleEntries() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(entries, Files::isDirectory)) {
            for (Path other : all) {
                Path link = other.resolve(JAR_LINK);
                if (!Files.exists(link)
                        || (!other.equals(entry) && Files.readSymbolicLink(link).equals(jar))) {
                    Folders.delete(other);
                }
            }
        }
    }

    private String train() throws IOException {
        System.out.println("training the AOT cache in the background");
        Files.deleteIfExists(file);
        Path trained = work.resolve("trained.aot");
        // Two explicit steps, because -XX:AOTCacheOutput forks a JVM that can outlive the first.
        List<String> recording = new ArrayList<>(TrainingRun.FLAGS);
        recording.addAll(List.of("-XX:AOTMode=record", "-XX:AOTConfiguration=recording"));
        List<String> assembly = List.of(
                "-XX:AOTMode=create",
                "-XX:AOTConfiguration=recording",
                "-XX:AOTCache=" + trained.getFileName(),
                // Machine code in the cache could crash another CPU model that shares the home directory.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching");
        if (!succeeds(recording) || !succeeds(assembly) || !isUsable(trained)) {
            throw new IOException("a JVM failed, see " + log);
        }
        // The script checks the checksum and the permissions before each use.
        String checksum = Program.runOrThrow("/bin/sh", "-c", "cksum <\"$0\"", trained.toString());
        Files.writeString(Path.of(file + ".cksum"), checksum);
        AtomicFiles.rename(Files.setPosixFilePermissions(trained, Set.of(PosixFilePermission.OWNER_READ)), file);
        return "wrote the AOT cache " + file;
    }

    /** With {@code AOTMode=on}, a JVM exits if it cannot load the cache. */
    private boolean isUsable(Path cache) throws IOException {
        return Files.exists(cache)
                && succeeds(List.of("@" + flags.resolve("aot.flags"), "-XX:AOTMode=on", "-XX:AOTCache=" + cache));
    }

    /** Runs the jar in the temporary directory. It prints its version, unless the options select the training run. */
    private boolean succeeds(List<String> options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(java, "-Xmx1g", "-XX:-UsePerfData", "@" + flags.resolve("all.flags")));
        command.addAll(options);
        command.addAll(List.of("-jar", jar.toString(), "--version"));
        Process jvm = ChildProcess.withoutLog(new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
        CompletableFuture.anyOf(jvm.onExit(), stopped)
                .completeOnTimeout(null, STEP_TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .join();
        if (jvm.isAlive()) {
            kill(jvm);
        }
        // Ctrl-C can reach the JVM before it reaches this process.
        if (stopped.isDone() || jvm.exitValue() == SIGINT_EXIT_CODE) {
            throw new CancellationException();
        }
        return jvm.exitValue() == 0;
    }

    /** PostgreSQL and Redis shut down when their JVM dies. SIGKILL would leak PostgreSQL's shared memory. */
    private static void kill(Process jvm) {
        List<ProcessHandle> tree = Processes.tree(jvm.toHandle());
        jvm.destroyForcibly().onExit().join();
        CompletableFuture.allOf(tree.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, SERVER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        tree.forEach(ProcessHandle::destroyForcibly);
    }
}
