package dev.bourse.platform.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastException;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads {@code cluster.xml}. */
final class ClusterXml {

    private static final String NAME = "cluster.xml";
    private static final String VALIDATES = "hazelcast.config.schema.validation.enabled";

    private ClusterXml() {}

    /**
     * Reads a file, or the one in the jar. The check against the schema takes 0.2 s. So only a changed file is checked,
     * unless Hazelcast's system property says otherwise.
     */
    static synchronized Config load(Optional<Path> file) {
        boolean decided = System.getProperty(VALIDATES) != null;
        try {
            boolean changed = file.isPresent() && isChanged(file.get());
            if (!decided) {
                System.setProperty(VALIDATES, String.valueOf(changed));
            }
            if (changed) {
                checkXml(file.get());
            }
            return file.isPresent()
                    ? Config.loadFromFile(file.get().toFile())
                    : Config.loadFromClasspath(ClusterXml.class.getClassLoader(), NAME);
        } catch (HazelcastException | IllegalArgumentException | IOException | SAXException invalid) {
            throw new StartFailure(
                    "cluster.config: " + file.map(Path::toString).orElse("the jar's cluster.xml")
                            + " is not a valid Hazelcast configuration: "
                            + String.valueOf(invalid.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse("")
                            + ", compare it with the repository's cluster.xml",
                    invalid);
        } finally {
            if (!decided) {
                System.clearProperty(VALIDATES);
            }
        }
    }

    /** Checks the syntax first, because Hazelcast's parser also prints XML faults to standard error. */
    private static void checkXml(Path file) throws IOException, SAXException {
        if (!file.toString().endsWith(".xml")) {
            return;
        }
        try {
            DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            parser.parse(file.toFile());
        } catch (ParserConfigurationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static boolean isChanged(Path file) throws IOException {
        try (InputStream original = ClusterXml.class.getResourceAsStream("/" + NAME)) {
            return original == null
                    || !Files.isReadable(file)
                    || !Arrays.equals(original.readAllBytes(), Files.readAllBytes(file));
        }
    }
}
