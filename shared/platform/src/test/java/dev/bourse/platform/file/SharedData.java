package dev.bourse.platform.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Assumptions;

/** Finds the real recordings in the folder beside the repository, and the small invented ones within it. */
public final class SharedData {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../.."));

    private SharedData() {}

    /** The file at this path in the data folder. Skips the test if the file is missing. */
    public static Path file(String path) {
        String folder = System.getenv()
                .getOrDefault("BOURSE_DATA", ROOT.resolve("../shared/data").toString());
        Path file = Path.of(folder, path);
        Assumptions.assumeTrue(Files.isReadable(file), "needs " + file + ", set BOURSE_DATA to the folder of the data");
        return file;
    }

    /** The text of an invented recording. */
    public static String invented(String name) throws IOException {
        return Files.readString(
                ROOT.resolve("shared/files/src/test/resources/recordings").resolve(name));
    }

    /** Writes a text with gzip, as the real recordings are. */
    public static Path compressed(Path file, String text) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }
}
