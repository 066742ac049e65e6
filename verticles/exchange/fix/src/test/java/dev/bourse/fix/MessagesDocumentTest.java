package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quickfix.MessageUtils;

/** Compares {@code fix-messages.md} with the source code. {@link CertificationIT} compares it with real messages. */
class MessagesDocumentTest {
    private static final Pattern FIELD = Pattern.compile("(\\w+)\\.FIELD\\b");
    private static final Pattern USER_DEFINED = Pattern.compile("int \\w+ = (8\\d{3});");
    private static final int FIRST_USER_DEFINED = 5_000;

    @Test
    void theDocumentHasTheFieldsThatTheCodeUses() throws IOException {
        Set<String> used = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Application.root().resolve("verticles/exchange/fix/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                FIELD.matcher(source).results().forEach(found -> used.add(found.group(1)));
                USER_DEFINED.matcher(source).results().forEach(found -> used.add(found.group(1)));
            }
        }
        List<DocumentedField> fields = DocumentedField.readAll();

        assertThat(used)
                .isSubsetOf(fields.stream().map(MessagesDocumentTest::inCode).toList());
        // QuickFIX/J handles the other fields.
        assertThat(fields)
                .filteredOn(field -> !field.type().isEmpty() && !MessageUtils.isAdminMessage(field.type()))
                .extracting(MessagesDocumentTest::inCode)
                .isSubsetOf(used);
    }

    private static String inCode(DocumentedField field) {
        return field.tag() < FIRST_USER_DEFINED ? field.name() : String.valueOf(field.tag());
    }

    @Test
    void eachFieldHasItsStandardTag() throws IOException {
        assertThat(DocumentedField.readAll())
                .filteredOn(field -> field.tag() < FIRST_USER_DEFINED)
                .allSatisfy(field -> assertThat(Class.forName("quickfix.field." + field.name())
                                .getField("FIELD")
                                .getInt(null))
                        .isEqualTo(field.tag()));
    }
}
