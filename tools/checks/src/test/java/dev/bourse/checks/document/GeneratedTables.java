package dev.bourse.checks.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.checks.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The tables at the end of a document, below a marker. They are generated from the code. */
record GeneratedTables(String document, String marker) {
    /**
     * Fails if the document has different tables. With {@code -Dbourse.write.docs=true} it writes the tables instead.
     * The text above the marker stays as it is.
     */
    void assertEqual(String expected) throws IOException {
        Path file = Repository.root().resolve(document);
        String text = Files.readString(file);
        assertThat(text).contains(marker + "\n");
        String written = text.substring(0, text.indexOf(marker) + marker.length() + 1);
        if (Boolean.getBoolean("bourse.write.docs")) {
            Files.writeString(file, written + expected);
            return;
        }
        assertThat(text.substring(written.length()))
                .as(document + " is out of date, './bourse test tools/checks -Dbourse.write.docs=true' writes it")
                .isEqualTo(expected);
    }
}
