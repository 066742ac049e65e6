package dev.bourse.platform.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Command lines that start another JVM of the same JDK. The caller appends the program's arguments. */
public final class JavaCommand {
    /** The access to the JDK's internals that the libraries need. A jar's manifest has it for its own main class. */
    public static final List<String> ACCESS = List.of(
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /**
     * Makes a JVM of a test start with less processor time: one compiler, a simple collector, few page faults, and no
     * second check of classes and of the XML schema. Never for production.
     */
    public static final List<String> QUICK_START = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmn32m",
            "-XX:+UseTransparentHugePages",
            "-Xlog:pagesize=off", // Without huge pages, the JVM would warn on the standard output.
            "-XX:MetaspaceSize=200m",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-Dhazelcast.config.schema.validation.enabled=false");

    private JavaCommand() {}

    /** The flags and {@link #QUICK_START}. */
    public static String[] quick(String... flags) {
        return Stream.concat(QUICK_START.stream(), Stream.of(flags)).toArray(String[]::new);
    }

    /** Runs a main class from the class path of this JVM. */
    public static List<String> of(Class<?> main, String... flags) {
        return of(main.getName(), flags);
    }

    /** The same for a class that the caller must not depend on. */
    public static List<String> of(String main, String... flags) {
        List<String> command = new ArrayList<>(List.of(java()));
        command.addAll(ACCESS);
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        return command;
    }

    /** Runs a jar of Bourse. */
    public static List<String> of(Path jar, String... flags) {
        List<String> command = new ArrayList<>(List.of(java(), "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(List.of(flags));
        command.addAll(List.of("-jar", jar.toString()));
        return command;
    }

    /** The java program of this JVM. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }
}
