package dev.bourse.cli.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The data that a release has written, which every later build must read. Once the release is out, its files never
 * change. The tests write them for a new release if the property {@code bourse.release} names it.
 */
public record StoredRelease(Path folder) {
    static final Path ROOT = Path.of(System.getProperty("bourse.root", "../.."));
    private static final Path ALL = ROOT.resolve("tools/cli/src/test/releases");

    /** The release whose data is to be written now. */
    public static Optional<StoredRelease> toWrite() {
        return Optional.ofNullable(System.getProperty("bourse.release"))
                .map(name -> new StoredRelease(ALL.resolve(name)));
    }

    /** All releases that this build must read. */
    public static List<StoredRelease> all() throws IOException {
        try (Stream<Path> folders = Files.list(ALL)) {
            return folders.sorted().map(StoredRelease::new).toList();
        }
    }

    void write(String name, byte[] bytes) throws IOException {
        try (OutputStream out = new GZIPOutputStream(
                Files.newOutputStream(Files.createDirectories(folder).resolve(name + ".gz")))) {
            out.write(bytes);
        }
    }

    byte[] read(String name) {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(folder.resolve(name + ".gz")))) {
            return in.readAllBytes();
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    @Override
    public String toString() {
        return String.valueOf(folder.getFileName());
    }
}
