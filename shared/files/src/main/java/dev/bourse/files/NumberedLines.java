package dev.bourse.files;

import dev.bourse.files.format.Digits;
import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The lines of a text that are not empty, with their numbers. */
public final class NumberedLines implements Closeable {
    /** A snapshot of Binance with 5,000 levels has 330 KB. */
    private static final int MAX_LINE_BYTES = 4 << 20;

    private final BufferedReader text;
    private final String label;
    private long number;

    public NumberedLines(InputStream content) {
        this(content, MAX_LINE_BYTES, "line ");
    }

    /** @param label the text before the line number in an error message */
    NumberedLines(InputStream content, int maxLineBytes, String label) {
        this.text = new BufferedReader(
                new InputStreamReader(BoundedInput.ofLines(content, maxLineBytes), StandardCharsets.UTF_8));
        this.label = label;
    }

    /** The next line, or null at the end. */
    public @Nullable String next() throws IOException {
        try {
            String line;
            do {
                number++;
                line = text.readLine();
            } while (line != null && line.isBlank());
            return line;
        } catch (BoundedInput.TooLargeException tooLarge) {
            throw new IOException(place() + tooLarge.getMessage(), tooLarge);
        } catch (IOException broken) {
            throw new IOException(place() + "the file is damaged or truncated", broken);
        }
    }

    /** The number of the last line, from 1. */
    public long number() {
        return number;
    }

    /** The prefix of an error message about the last line read. */
    String place() {
        return label + number + ": ";
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    /** A failure that names its line. */
    public static IOException damage(long line, Exception reason) {
        return new IOException("line " + line + ": " + reason.getMessage(), reason);
    }

    /** A number of 0 or more in units of its last decimal. */
    public static long scaled(String field, String text, int decimals) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        long value = Digits.decimal(bytes, 0, bytes.length, decimals);
        if (value < 0) {
            throw new IllegalArgumentException(
                    "the %s must be a number of 0 or more with at most %d digits and %d decimals, but is '%.40s'"
                            .formatted(field, 18 - decimals, decimals, text));
        }
        return value;
    }
}
