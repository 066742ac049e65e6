package dev.bourse.checks.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.checks.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page for the next upgrade names every use of an internal class of Vert.x, Hazelcast or DuckDB. */
class LibraryInternalsTest {
    private static final String PAGE = "docs/internals/library-internals.md";
    private static final String LIBRARY = "(?:io\\.vertx|com\\.hazelcast|org\\.duckdb)(?:\\.[a-z]\\w*)*";

    /** A class of an internal package, imported or written in full. A logger's name in quotes is no use of it. */
    private static final Pattern INTERNAL =
            Pattern.compile("(?<![\"\\w.])" + LIBRARY + "\\.(?:impl|internal)(?:\\.[a-z]\\w*)*\\.([A-Z]\\w*)");

    /** A class whose private members are opened. */
    private static final Pattern OPENED =
            Pattern.compile("(?:privateLookupIn\\((?=\\w+\\.class)|\\b(?=\\w+\\.class\\s*\\.getDeclared))(\\w+)");

    @Test
    void eachUseOfAnInternalClassHasItsEntry() throws IOException {
        String page = Files.readString(Repository.root().resolve(PAGE));
        List<String> missing = new ArrayList<>();
        for (Path file : Repository.files()) {
            String name = String.valueOf(file.getFileName());
            if (name.endsWith(".java") && !name.equals("LibraryInternalsTest.java")) {
                missing.addAll(unlisted(name, Files.readString(file), page));
            }
        }
        assertThat(missing).as("uses that " + PAGE + " does not explain").isEmpty();
    }

    @Test
    void aUseIsOnlyListedByAnEntryThatNamesBothTheFileAndTheClass() {
        String source = """
            import com.hazelcast.instance.impl.Node;
            import io.vertx.core.Vertx;
            import io.vertx.core.internal.net.NetSocketInternal;
            import org.duckdb.DuckDBConnection;
            class Reach {
                Object logger = getLogger("com.hazelcast.instance.impl.Other");
                Object own = Reach.class.getDeclaredFields();
                Object field = DuckDBConnection.class.getDeclaredField("handle");
            }
            """;
        String page = "- [`Reach`](../Reach.java) uses\n  `Node`.\n- [`Far`](../Far.java) uses `NetSocketInternal`.\n";

        assertThat(unlisted("Reach.java", source, page))
                .containsExactly("Reach.java uses NetSocketInternal", "Reach.java uses DuckDBConnection");
    }

    private static List<String> unlisted(String file, String source, String page) {
        List<String> used = new ArrayList<>();
        INTERNAL.matcher(source).results().forEach(found -> used.add(found.group(1)));
        OPENED.matcher(source)
                .results()
                .map(found -> found.group(1))
                .filter(type -> Pattern.compile("import " + LIBRARY + "\\." + type + ";")
                        .matcher(source)
                        .find())
                .forEach(used::add);
        List<String> entries = Pattern.compile("\n(?! )")
                .splitAsStream(page)
                .filter(entry -> entry.contains("/" + file + ")"))
                .toList();
        return used.stream()
                .distinct()
                .filter(type -> entries.stream().noneMatch(entry -> entry.contains("`" + type + "`")))
                .map(type -> file + " uses " + type)
                .toList();
    }
}
