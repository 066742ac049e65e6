package dev.bourse.chaos;

import dev.bourse.platform.process.GroupJars;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that start the groups of the built repository.
 *
 * @param flags options of each JVM
 */
record GroupCommands(List<String> flags) {
    /** With fewer processors, the compilers of nine starting processes would need a minute. */
    private static final int ENOUGH_PROCESSORS = 8;

    /** Creates the commands for a heap size. */
    static GroupCommands of(int heapMegabytes) {
        List<String> flags = new ArrayList<>(
                List.of("-Xmx" + heapMegabytes + "m", "-XX:+UseCompactObjectHeaders", "-XX:+ExitOnOutOfMemoryError"));
        if (Runtime.getRuntime().availableProcessors() < ENOUGH_PROCESSORS) {
            flags.addAll(JavaCommand.QUICK_START);
        }
        return new GroupCommands(List.copyOf(flags));
    }

    /** The command that starts a group, without its settings. */
    List<String> command(String group) {
        Path jar = GroupJars.find(group)
                .orElseThrow(() ->
                        new IllegalStateException("the jar of " + group + " is missing, build it by './bourse build'"));
        return JavaCommand.of(jar, flags.toArray(String[]::new));
    }

    /**
     * Writes the repository's {@code cluster.xml} with another heartbeat timeout, after which a silent member is
     * removed.
     */
    static Path clusterXml(Path folder, int heartbeatTimeoutSeconds) throws IOException {
        String before = Files.readString(GroupJars.root().resolve("cluster.xml"));
        String after = before.replaceFirst(
                "(<property name=\"hazelcast.max.no.heartbeat.seconds\">)\\d+<", "$1" + heartbeatTimeoutSeconds + "<");
        if (after.equals(before) && !before.contains(">" + heartbeatTimeoutSeconds + "<")) {
            throw new IOException("cluster.xml does not set hazelcast.max.no.heartbeat.seconds");
        }
        return Files.writeString(folder.resolve("cluster.xml"), after);
    }
}
