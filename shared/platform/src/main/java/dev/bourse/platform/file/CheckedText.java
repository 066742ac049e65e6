package dev.bourse.platform.file;

import dev.bourse.market.snapshot.DataVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A text file that people can read and programs can trust. Its first line has its kind and the version of its format,
 * and its last line the CRC-32C of all others. Each line between them is a key, a space and a value. Immutable.
 *
 * <pre>
 * bourse-archive 2
 * end 4096
 * crc32c 5d1e07aa
 * </pre>
 *
 * @param name names the text in messages
 */
public record CheckedText(String name, List<String> lines) {
    private static final String CHECKSUM = "crc32c ";

    /** Copies the lines. */
    public CheckedText {
        lines = List.copyOf(lines);
    }

    /** Returns the content of a file with these lines, none of which may contain a line break. */
    public static String of(String kind, List<String> lines) {
        return of(kind, DataVersion.FIRST, lines);
    }

    /** Like {@link #of(String, List)}, for lines that only readers of a version understand. */
    public static String of(String kind, int version, List<String> lines) {
        StringBuilder text = new StringBuilder(kind + " " + version + "\n");
        for (String line : lines) {
            if (line.contains("\n")) {
                throw new IllegalArgumentException("'" + line + "' must not contain a line break");
            }
            text.append(line).append('\n');
        }
        return text + checksum(text.toString());
    }

    /**
     * Reads a file. Blocks.
     *
     * @throws IOException if it is damaged, or of another kind
     */
    public static CheckedText read(Path file, String kind) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        String content = text.substring(0, Math.max(0, text.lastIndexOf(CHECKSUM)));
        if (!text.equals(content + checksum(content))) {
            throw new IOException(file + " is damaged: checksum mismatch");
        }
        List<String> lines = List.of(content.split("\n"));
        if (!lines.getFirst().matches(kind + " \\d{1,9}")) {
            throw new IOException(file + " must begin with '" + kind + "' and a version");
        }
        DataVersion.requireDecodable(
                file.toString(), Integer.parseInt(lines.getFirst().substring(kind.length() + 1)));
        return new CheckedText(file.toString(), lines.subList(1, lines.size()));
    }

    /** Returns the values of all lines with a key, in order. */
    public List<String> all(String key) {
        String prefix = key + " ";
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** Returns the value of the first line with a key, and fails if there is none. */
    public String text(String key) throws IOException {
        return all(key).stream().findFirst().orElseThrow(() -> new IOException(name + " has no line '" + key + "'"));
    }

    /** Returns such a value as a number. */
    public long number(String key) throws IOException {
        return Long.parseLong(text(key));
    }

    private static String checksum(String content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content.getBytes(StandardCharsets.UTF_8));
        return CHECKSUM + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n";
    }
}
