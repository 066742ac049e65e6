package dev.bourse.bench.core;

import dev.bourse.bench.process.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pipeline of exchange-core with its risk engine, in a process with JDK 17. One of its libraries does not start on
 * newer versions. It gets the same commands as the other contenders, and is idle while they run.
 */
final class ExchangeCoreProcess implements CoreContender, AutoCloseable {
    private static final Path MODULE = Path.of(System.getProperty("bourse.root", "."), "tools", "bench");
    private static final Path SOURCE = MODULE.resolve("src/main/java/dev/bourse/bench/core/ExchangeCorePipeline.java");
    /** Access to JDK internals that the libraries of exchange-core need. */
    private static final List<String> OPENS = List.of(
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
            "--add-opens=java.base/java.io=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED",
            "--add-opens=jdk.compiler/com.sun.tools.javac=ALL-UNNAMED");

    private final ChildJvm jvm;
    private String outcome = "";

    private ExchangeCoreProcess(ChildJvm jvm) {
        this.jvm = jvm;
    }

    /**
     * Starts the process. It writes the stream to a temporary file of some 100 MB. The result is empty if there is no
     * JDK 17.
     */
    static Optional<ExchangeCoreProcess> start(CommandStream stream, int symbols) throws IOException {
        Optional<Path> java = java17();
        if (java.isEmpty()) {
            return Optional.empty();
        }
        Path file = Files.createTempFile("bourse-core", ".commands");
        try {
            PipelineFile.write(stream, symbols, file);
            List<String> command = new ArrayList<>(List.of(java.get().toString(), "-cp", libraries()));
            command.addAll(OPENS);
            command.addAll(List.of("-Xms3g", "-Xmx3g", "-XX:+UseParallelGC", "-XX:+UseTransparentHugePages"));
            command.addAll(List.of(SOURCE.toString(), file.toString()));
            ChildJvm jvm = ChildJvm.start(command);
            jvm.await("ready");
            return Optional.of(new ExchangeCoreProcess(jvm));
        } finally {
            Files.delete(file);
        }
    }

    private static Optional<Path> java17() {
        Stream<File> installed =
                filesOf(Path.of("/usr/lib/jvm")).filter(jdk -> jdk.getName().contains("-17-"));
        return Stream.concat(Stream.ofNullable(System.getenv("JAVA17_HOME")).map(File::new), installed)
                .map(jdk -> jdk.toPath().resolve("bin/java"))
                .filter(java -> Files.isExecutable(java.resolveSibling("javac")))
                .findFirst();
    }

    /** Java 17 cannot load the jars of Bourse. */
    private static String libraries() {
        return filesOf(MODULE.resolve("target/lib"))
                .filter(jar -> !jar.getName().startsWith("bourse-"))
                .map(File::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Stream<File> filesOf(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .sorted();
    }

    @Override
    public String name() {
        return "exchange-core";
    }

    @Override
    public Cost run(CommandStream stream) {
        jvm.send("run");
        String[] words = jvm.await("ran").split(" ", 3);
        outcome = words[2];
        return new Cost(Long.parseLong(words[0]), Long.parseLong(words[1]), Double.NaN);
    }

    @Override
    public String outcome() {
        return outcome;
    }

    @Override
    public void close() {
        jvm.close();
    }
}
