package dev.bourse.bench.process;

import dev.bourse.platform.launch.Application;
import java.nio.file.Files;
import java.util.stream.Stream;

/** The flags that the script {@code bourse} gives a JVM, so that a benchmark measures a process as its users run it. */
public final class LauncherFlags {
    private LauncherFlags() {}

    /**
     * Returns the flags of a command.
     *
     * @param command such as {@code run} or {@code start-gateway}
     * @param heap such as {@code 1g}
     */
    public static String[] of(String command, String heap) {
        Stream<String> files = Stream.of("all", command)
                .map(name -> Application.root().resolve("tools/cli/jvm/" + name + ".flags"))
                .filter(Files::exists)
                .map(file -> "@" + file.toAbsolutePath());
        return Stream.concat(files, Stream.of("-Xmx" + heap)).toArray(String[]::new);
    }
}
