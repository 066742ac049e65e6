package dev.bourse.cli.analyse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The JVM says nothing if a flag names a method that was renamed. */
final class FilesFlagsTest {
    @Test
    void theMethodsThatTheFlagsNameExist() throws IOException, ClassNotFoundException {
        List<MatchResult> named = Pattern.compile("dontinline,(.+)::(.+)")
                .matcher(Files.readString(Path.of("files.flags")))
                .results()
                .toList();

        assertThat(named).isNotEmpty();
        for (MatchResult method : named) {
            assertThat(Class.forName(method.group(1)).getDeclaredMethods())
                    .as(method.group(1))
                    .extracting(Method::getName)
                    .contains(method.group(2));
        }
    }
}
