package dev.bourse.checks.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.checks.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A defence whose test was renamed or deleted would otherwise still look proven. */
class ThreatModelTest {
    private static final Pattern NAMED_TEST = Pattern.compile("`([A-Z]\\w+(?:Test|IT))(?:#(\\w+))?`");

    @Test
    void eachTestThatItNamesExists() throws IOException {
        String page = Files.readString(Repository.root().resolve("docs/concepts/threat-model.md"));
        List<MatchResult> named = NAMED_TEST.matcher(page).results().toList();
        List<Path> files = Repository.files();
        List<String> missing = new ArrayList<>();
        for (MatchResult test : named) {
            if (!exists(test, files)) {
                missing.add(test.group());
            }
        }

        assertThat(named).isNotEmpty();
        assertThat(missing).isEmpty();
    }

    private static boolean exists(MatchResult test, List<Path> files) throws IOException {
        for (Path file : files) {
            if (file.endsWith(test.group(1) + ".java")
                    && (test.group(2) == null
                            || Files.readString(Repository.root().resolve(file)).contains(" " + test.group(2) + "("))) {
                return true;
            }
        }
        return false;
    }
}
