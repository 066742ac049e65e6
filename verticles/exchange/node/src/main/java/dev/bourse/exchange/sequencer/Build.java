package dev.bourse.exchange.sequencer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Tells builds of the core apart by their code, since a changed rule need not come with a new version. */
final class Build {
    /** A checksum of the core's jar, or of its classes. */
    static final long ID = checksum();

    private Build() {}

    private static long checksum() {
        CRC32C checksum = new CRC32C();
        try {
            for (URL core : Collections.list(Build.class.getClassLoader().getResources("dev/bourse/exchange/core"))) {
                for (Path file : files(core)) {
                    checksum.update(Files.readAllBytes(file));
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the core's classes", unreadable);
        } catch (URISyntaxException invalid) {
            throw new IllegalStateException("cannot find the core's classes", invalid);
        }
        return checksum.getValue();
    }

    private static List<Path> files(URL core) throws IOException, URISyntaxException {
        if (core.openConnection() instanceof JarURLConnection jar) {
            return List.of(Path.of(jar.getJarFileURL().toURI()));
        }
        try (Stream<Path> all = Files.walk(Path.of(core.toURI()).resolve(".."))) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
