package dev.bourse.checks.document;

import dev.bourse.platform.http.problem.ErrorCode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/protocol/errors.md} lists every error code. */
class ErrorsDocumentTest {
    @Test
    void theTableMatchesTheCode() throws Exception {
        String table = Arrays.stream(ErrorCode.values())
                .sorted(Comparator.comparingInt(ErrorCode::status))
                .map(code -> "| %d | `%s` | %s |%n".formatted(code.status(), code.wireName(), code.meaning()))
                .collect(Collectors.joining("", "\n| status | code | meaning |\n|---|---|---|\n", ""));

        new GeneratedTables("docs/reference/protocol/errors.md", "<!-- Table from ErrorCode -->").assertEqual(table);
    }
}
