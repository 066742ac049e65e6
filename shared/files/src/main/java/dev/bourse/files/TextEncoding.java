package dev.bourse.files;

import dev.bourse.files.layout.ColumnTranslations;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Finds the encoding of a text. Spreadsheets and brokers' programs still write the code page of their country. */
final class TextEncoding {
    /** Western, simplified Chinese, Japanese, Korean, Cyrillic and traditional Chinese, as Windows has them. */
    private static final List<String> CODE_PAGES =
            List.of("windows-1252", "GB18030", "windows-31j", "x-windows-949", "windows-1251", "x-windows-950");

    private static final int HEADER_LINES = 20;

    private TextEncoding() {}

    /**
     * Detects the encoding. If the text is not Unicode, picks the code page that yields the most known column names.
     */
    static Charset of(byte[] head) {
        if (head.length > 1 && ((head[0] == -1 && head[1] == -2) || (head[0] == -2 && head[1] == -1))) {
            return StandardCharsets.UTF_16;
        }
        boolean invalid = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(head), CharBuffer.allocate(head.length), false)
                .isError();
        return invalid ? codePage(head) : StandardCharsets.UTF_8;
    }

    private static Charset codePage(byte[] head) {
        Charset best = StandardCharsets.ISO_8859_1;
        long maxKnown = -1;
        for (String name : CODE_PAGES) {
            long known = Charset.isSupported(name) ? knownNames(new String(head, Charset.forName(name))) : -1;
            if (known > maxKnown) {
                maxKnown = known;
                best = Charset.forName(name);
            }
        }
        return best;
    }

    private static long knownNames(String text) {
        return text.lines()
                .limit(HEADER_LINES)
                .flatMap(line -> List.of(line.split("[,;|\t]| {2,}", 100)).stream())
                .filter(cell -> cell.length() < 50 && ColumnTranslations.isKnown(cell))
                .count();
    }
}
