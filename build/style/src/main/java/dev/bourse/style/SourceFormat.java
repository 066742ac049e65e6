package dev.bourse.style;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The format of all Java sources: palantir-java-format with 4 spaces and 120 columns, imports sorted and unused ones
 * removed. Javadoc is wrapped, too. Safe for all threads.
 */
public final class SourceFormat {
    private static final String RULE = "format";
    private static final int COLUMNS = 120;

    private final Formatter formatter = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .formatJavadoc(true)
            .build());

    /**
     * Checks whether a file is formatted.
     *
     * @param file the source
     * @return a finding if the file is not formatted or is not valid Java
     * @throws IOException if the file cannot be read
     */
    public Optional<Finding> check(Path file) throws IOException {
        return apply(file, false);
    }

    /**
     * Formats a file.
     *
     * @param file the source
     * @return a finding if the file is not valid Java. It is not changed then.
     * @throws IOException if the file cannot be read or written
     */
    public Optional<Finding> fix(Path file) throws IOException {
        return apply(file, true);
    }

    private Optional<Finding> apply(Path file, boolean rewrite) throws IOException {
        String source = Files.readString(file);
        String formatted;
        try {
            formatted = format(source);
        } catch (FormatterException e) {
            return Optional.of(new Finding(file, 0, RULE, "cannot be read as Java: " + e.getMessage()));
        }
        if (formatted.equals(source)) {
            return Optional.empty();
        }
        if (rewrite) {
            Files.writeString(file, formatted);
            return Optional.empty();
        }
        int line = firstDifferentLine(source, formatted);
        return Optional.of(new Finding(file, line, RULE, "is not formatted, run './bourse format'"));
    }

    /** The whole formatter parses a file again to wrap its strings, which only text blocks and long lines need. */
    private String format(String source) throws FormatterException {
        boolean isDone = !source.contains("\"\"\"")
                && source.lines().allMatch(line -> line.length() <= COLUMNS)
                && formatter.formatSource(formatter.fixImports(source)).equals(source);
        return isDone ? source : formatter.formatSourceAndFixImports(source);
    }

    private static int firstDifferentLine(String left, String right) {
        int line = 1;
        int length = Math.min(left.length(), right.length());
        for (int i = 0; i < length && left.charAt(i) == right.charAt(i); i++) {
            if (left.charAt(i) == '\n') {
                line++;
            }
        }
        return line;
    }
}
