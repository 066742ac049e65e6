package dev.bourse.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentRulesTest {
    private static final String WORDS = "Word" + " word".repeat(24);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @Test
    void aLineOfTextHasAHundredCharactersAtMost() throws Exception {
        assertThat(check("a.md", "x".repeat(100))).isEmpty();
        assertThat(check("a.md", "text\n" + "x".repeat(101)))
                .containsExactly("a.md:2: [LineLength] has 101 characters, allowed are 100");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "| a cell | LONG |",
                "    LONG",
                "    first\n\n    LONG",
                "```\nLONG\n\n    LONG\n```",
                "- an item\n\n      LONG",
                "a [link](LONG)",
                "https://LONG"
            })
    void tablesCodeAndAddressesMayBeLonger(String text) throws Exception {
        assertThat(check("a.md", text.replace("LONG", "x".repeat(120)))).isEmpty();
    }

    @Test
    void onlyCodeHasSemicolons() throws Exception {
        assertThat(check("a.md", "Call `a; b`.\n\n    a; b")).isEmpty();
        assertThat(check("a.md", "| one; two |")).singleElement().asString().startsWith("a.md:1: [Semicolon]");
    }

    @Test
    void aSentenceHasTwentyFiveWordsAtMost() throws Exception {
        assertThat(check("a.md", "Short.\n" + WORDS.replaceFirst(" ", "\n") + ". " + WORDS.replaceFirst(" ", "\n")))
                .filteredOn(finding -> finding.contains("SentenceLength"))
                .isEmpty();
        assertThat(check("a.md", "First.\n" + WORDS.replaceFirst(" word word", " word\nword") + " word."))
                .filteredOn(finding -> finding.contains("SentenceLength"))
                .singleElement()
                .asString()
                .startsWith("a.md:2: [SentenceLength] has 26 words, allowed are 25: Word word");
    }

    @ParameterizedTest
    @ValueSource(strings = {"# WORDS\nWORDS", "- WORDS\n- WORDS", "1. WORDS\n2. WORDS", "| WORDS | WORDS |"})
    void headingsItemsAndCellsEndASentence(String text) throws Exception {
        assertThat(check("a.md", text.replace("WORDS", "w ".repeat(25).strip())))
                .isEmpty();
        assertThat(check("a.md", text.replace("WORDS", "w ".repeat(26).strip())))
                .hasSize(2);
    }

    @Test
    void aNumberEndsASentence() throws Exception {
        assertThat(check("a.md", "w ".repeat(20) + "1. The " + "w ".repeat(20))).isEmpty();
    }

    @Test
    void codeIsOneWord() throws Exception {
        assertThat(check("a.md", "w ".repeat(24) + "`a b c d`")).isEmpty();
    }

    @Test
    void aReadmeHasEightyLinesAtMost() throws Exception {
        assertThat(check("README.md", "X.\n".repeat(80))).isEmpty();
        assertThat(check("README.md", "X.\n\n".repeat(41)))
                .containsExactly("README.md: [ReadmeLength] has 82 lines, allowed are 80");
        assertThat(check("other.md", "X.\n\n".repeat(41))).isEmpty();
    }

    private List<String> check(String name, String text) throws Exception {
        Path file = Files.writeString(folder.resolve(name), text);
        return DocumentRules.check(List.of(file)).stream()
                .map(finding -> finding.toString().replace(folder + "/", ""))
                .toList();
    }
}
