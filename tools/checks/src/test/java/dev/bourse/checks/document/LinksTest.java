package dev.bourse.checks.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.checks.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader who follows a link, or a path in a comment or a message, arrives somewhere. */
class LinksTest {
    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern RELATIVE_LINK =
            Pattern.compile("(?m)(?:]\\(|^\\[[^]]+]: )([^)#:\\s]*)#?([^):\\s]*)(?:\\)|$)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)");
    private static final Pattern PAGE = Pattern.compile("(?<![\\w-])docs/[\\w/-]+\\.md\\b");

    @Test
    void eachLinkLeadsToAFileAndToAHeadingInIt() throws IOException {
        List<Path> documents =
                Repository.files().stream().filter(LinksTest::isDocument).toList();
        List<String> dead = new ArrayList<>();
        for (Path document : documents) {
            deadLinks(document).forEach(link -> dead.add(Repository.root().relativize(document) + ": " + link));
        }
        assertThat(documents).hasSizeGreaterThan(50);
        assertThat(dead).isEmpty();
    }

    @Test
    void aMissingFileOrHeadingIsFound(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("a.md"), """
            # Dead man's switch
            [a](#dead-mans-switch) [b](a.md#dead-mans-switch) [c](https://example.org/#x) [d](.)
            [e](b.md) [f](a.md#comment)
            [h]: d.md
            ```
            # comment
            [g](c.md)
            ```
            """);

        assertThat(deadLinks(page)).containsExactly("b.md", "a.md#comment", "d.md");
    }

    @Test
    void eachPageThatCodeOrAMessageNamesExists() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : Repository.files()) {
            // Latin-1 can read every file, also a picture. The changelog tells of pages that are gone.
            String text = file.endsWith("CHANGELOG.md") ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
            PAGE.matcher(text)
                    .results()
                    .filter(page -> !Files.exists(Repository.root().resolve(page.group())))
                    .forEach(page -> missing.add(Repository.root().relativize(file) + ": " + page.group()));
        }
        assertThat(missing).isEmpty();
    }

    private static List<String> deadLinks(Path document) throws IOException {
        List<String> dead = new ArrayList<>();
        for (MatchResult link : RELATIVE_LINK.matcher(prose(document)).results().toList()) {
            Path target = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
            String anchor = link.group(2);
            if (!Files.exists(target)) {
                dead.add(link.group(1));
            } else if (!anchor.isEmpty()
                    && isDocument(target)
                    && !anchors(target).contains(anchor)) {
                dead.add(link.group(1) + "#" + anchor);
            }
        }
        return dead;
    }

    /** The anchors that GitHub and the site give to the headings. */
    private static List<String> anchors(Path document) throws IOException {
        return HEADING.matcher(prose(document))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .toList();
    }

    private static String prose(Path document) throws IOException {
        return FENCED_CODE.matcher(Files.readString(document)).replaceAll("");
    }

    private static boolean isDocument(Path file) {
        return file.toString().endsWith(".md");
    }
}
