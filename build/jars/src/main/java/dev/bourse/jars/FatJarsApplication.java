package dev.bourse.jars;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Makes a fat jar of each jar with a main class of Bourse below a folder. */
public final class FatJarsApplication {
    /** From {@code verticles} to {@code exchange/node/target/NAME.jar}. */
    private static final int DEPTH = 4;

    private FatJarsApplication() {}

    /**
     * Writes the fat jars.
     *
     * @param arguments the folder of the modules, and the version of their jars
     * @throws IOException if a jar cannot be read or written
     */
    public static void main(String[] arguments) throws IOException {
        String ending = "-" + arguments[1] + ".jar";
        try (Stream<Path> files = Files.walk(Path.of(arguments[0]).toRealPath(), DEPTH)) {
            for (Path jar : files.filter(file -> isBuilt(file, ending)).toList()) {
                if (!Objects.toString(FatJar.manifest(jar).getMainAttributes().getValue("Bourse-Main-Class"), "")
                        .isEmpty()) {
                    FatJar.of(jar);
                }
            }
        }
    }

    private static boolean isBuilt(Path file, String ending) {
        return file.toString().endsWith(ending) && file.endsWith("target/" + file.getFileName());
    }
}
