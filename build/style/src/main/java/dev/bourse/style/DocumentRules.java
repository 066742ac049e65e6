package dev.bourse.style;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks the lengths of lines, sentences and READMEs in Markdown documents, and finds semicolons. Code and the
 * addresses of links do not count.
 */
public final class DocumentRules {
    private static final int MAX_LINE_LENGTH = 100;
    private static final int MAX_WORDS = 25;
    private static final int MAX_README_LINES = 80;

    private static final Pattern ADDRESS = Pattern.compile("(?<=])\\([^)]*\\)|https?://\\S+");
    private static final Pattern CODE = Pattern.compile("`[^`]+`");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?][)*\"]{0,3})(?=\\s+[^a-z\\s])");
    private static final Pattern ITEM = Pattern.compile("^\\s*([-*]|\\d+\\.)\\s+");
    private static final Pattern WORD = Pattern.compile("\\S*[\\p{L}\\p{N}]\\S*");

    private final Path file;
    private final List<Finding> findings = new ArrayList<>();
    private final StringBuilder paragraph = new StringBuilder();
    private int paragraphLine;

    private DocumentRules(Path file) {
        this.file = file;
    }

    /**
     * Checks documents.
     *
     * @param files Markdown files
     * @return the findings in the order of the files
     * @throws IOException if a file cannot be read
     */
    public static List<Finding> check(List<Path> files) throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (Path file : files) {
            DocumentRules document = new DocumentRules(file);
            document.read(Files.readAllLines(file));
            findings.addAll(document.findings);
        }
        return List.copyOf(findings);
    }

    private void read(List<String> lines) {
        if (file.endsWith("README.md") && lines.size() > MAX_README_LINES) {
            add(0, "ReadmeLength", "has " + lines.size() + " lines, allowed are " + MAX_README_LINES);
        }
        boolean fenced = false;
        boolean code = false;
        boolean inList = false;
        boolean afterBlank = true;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean fence = line.strip().startsWith("```");
            code = !fence && line.startsWith(inList ? "      " : "    ") && (code || afterBlank);
            if (fence || fenced || code || line.isBlank()) {
                endParagraph();
            } else {
                inList = ITEM.matcher(line).lookingAt() || (inList && line.startsWith("  "));
                text(i + 1, line);
            }
            fenced ^= fence;
            afterBlank = line.isBlank() && !fenced;
            code |= line.isBlank() && !fenced && i > 0 && lines.get(i - 1).startsWith("    ");
        }
        endParagraph();
    }

    private void text(int number, String line) {
        if (line.startsWith("|")) {
            endParagraph();
            for (String cell : line.split("(?<!\\\\)\\|")) {
                sentences(number, cell);
            }
            return;
        }
        int length = ADDRESS.matcher(line).replaceAll("").length();
        if (length > MAX_LINE_LENGTH) {
            add(number, "LineLength", "has " + length + " characters, allowed are " + MAX_LINE_LENGTH);
        }
        if (line.startsWith("#") || ITEM.matcher(line).lookingAt()) {
            endParagraph();
        }
        if (paragraph.isEmpty()) {
            paragraphLine = number;
        }
        paragraph.append(ITEM.matcher(line).replaceFirst("")).append('\n');
        if (line.startsWith("#")) {
            endParagraph();
        }
    }

    private void endParagraph() {
        sentences(paragraphLine, paragraph.toString());
        paragraph.setLength(0);
    }

    private void sentences(int number, String text) {
        String plain = CODE.matcher(ADDRESS.matcher(text).replaceAll("")).replaceAll("Code");
        int line = number;
        // A sentence includes the line feed before it, so that the line numbers are right.
        for (String sentence : SENTENCE_END.split(plain)) {
            long words = WORD.matcher(sentence).results().count();
            if (words > MAX_WORDS) {
                int begin = line + (sentence.startsWith("\n") ? 1 : 0);
                String first = sentence.strip().lines().findFirst().orElse("");
                add(begin, "SentenceLength", "has " + words + " words, allowed are " + MAX_WORDS + ": " + first);
            }
            if (sentence.contains(";")) {
                add(
                        line,
                        "Semicolon",
                        "has a semicolon, use two sentences: "
                                + sentence.strip().lines().findFirst().orElse(""));
            }
            line += (int) sentence.chars().filter(letter -> letter == '\n').count();
        }
    }

    private void add(int line, String rule, String message) {
        findings.add(new Finding(file, line, rule, message));
    }
}
