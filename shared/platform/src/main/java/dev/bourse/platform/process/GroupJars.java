package dev.bourse.platform.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/**
 * The jars that run the groups in a built repository. The launcher script names the repository in {@code bourse.root}
 * and the folder of each module's build in {@code bourse.target}.
 */
public final class GroupJars {
    /** Matches neither the test jar nor the fat jar. */
    private static final String PATTERN = "bourse-*[0-9T].jar";

    private GroupJars() {}

    /** The root of the repository. */
    public static Path root() {
        return Path.of(System.getProperty("bourse.root", "."));
    }

    /** The jar of a group, or empty if it is not built. */
    public static Optional<Path> find(String group) {
        String module = group.equals("exchange") ? "exchange/node" : group;
        Path folder =
                root().resolve("verticles").resolve(module).resolve(System.getProperty("bourse.target", "target"));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, PATTERN)) {
            Iterator<Path> found = jars.iterator();
            return found.hasNext() ? Optional.of(found.next()) : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
