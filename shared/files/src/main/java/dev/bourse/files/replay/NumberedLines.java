package dev.bourse.files.replay;

import dev.bourse.files.format.Digits;
import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The lines of a text that are not empty, with their numbers. */
final class NumberedLines {
    /** A snapshot of Binance with 5,000 levels has 330 KB. */
    private static final int MAX_LINE_BYTES = 4 << 20;

    private final BufferedReader text;
    private long number;

    NumberedLines(InputStream content) {
        text = new BufferedReader(
                new InputStreamReader(BoundedInput.ofLines(content, MAX_LINE_BYTES), StandardCharsets.UTF_8));
    }

    /** The next line, or null at the end. */
    @Nullable
    String next() throws IOException {
        try {
            String line;
            do {
                number++;
                line = text.readLine();
            } while (line != null && line.isBlank());
            return line;
        } catch (BoundedInput.TooLargeException tooLarge) {
            throw damage(number, tooLarge);
        } catch (IOException broken) {
            throw new IOException("line " + number + ": the file is damaged or cut off", broken);
        }
    }

    long number() {
        return number;
    }

    static IOException damage(long line, Exception reason) {
        return new IOException("line " + line + ": " + reason.getMessage(), reason);
    }

    /** A number of 0 or more in units of its last decimal. */
    static long scaled(String field, String text, int decimals) {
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
