package dev.bourse.files.layout;

import dev.bourse.files.format.Digits;
import dev.bourse.files.layout.ReadHints.DecimalMark;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Instrument;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads prices and sizes with the decimals that they are written with, also as {@code $1,029.27} or {@code 10,5}. */
final class NumberText {
    private static final Pattern WITH_POINT =
            Pattern.compile("[-+]?(\\d*|[1-9]\\d{0,2}(,\\d{2,3})*,\\d{3})(\\.\\d*)?([eE][-+]?\\d+)?");
    private static final Pattern WITH_COMMA =
            Pattern.compile("[-+]?(\\d*|[1-9]\\d{0,2}(\\.\\d{3})+)(,\\d*)?([eE][-+]?\\d+)?");
    private static final Pattern DECORATION =
            Pattern.compile("(?<![\\d.,])\\p{Sc}\\h?|\\h?\\p{Sc}$|(?<=\\d)['\\h](?=\\d{3}(?!\\d))");

    private final Optional<DecimalMark> mark;
    private final boolean comma;
    private int decimals;

    /** @param mark empty if the file does not show it. A point is then a decimal mark, and 1,234 is refused */
    NumberText(Optional<DecimalMark> mark) {
        this.mark = mark;
        this.comma = mark.equals(Optional.of(DecimalMark.COMMA));
    }

    /** The decimal mark, if the text is a number with only one of them. */
    static Optional<DecimalMark> markOf(String text) {
        String bare = bare(text);
        boolean point = WITH_POINT.matcher(bare).matches();
        return point == WITH_COMMA.matcher(bare).matches()
                ? Optional.empty()
                : Optional.of(point ? DecimalMark.POINT : DecimalMark.COMMA);
    }

    /** The number in units of its {@link #decimals}, or a fault of {@link Digits}. */
    long read(Row row, int column) {
        long units = comma ? Digits.NOT_A_NUMBER : plain(row.bytes(), row.from(column), row.to(column));
        return units == Digits.NOT_A_NUMBER ? decorated(row.text(column)) : units;
    }

    /** The decimals of the last number. */
    int decimals() {
        return decimals;
    }

    private long plain(byte[] bytes, int from, int to) {
        int last = to - 1;
        while (last >= from && bytes[last] >= '0' && bytes[last] <= '9') {
            last--;
        }
        decimals = last >= from && bytes[last] == '.' ? to - last - 1 : 0;
        long units = Digits.signed(bytes, from, to, decimals);
        if (Digits.isFault(units) || Math.abs(units) > Instrument.MAX_PRICE) {
            decimals = Digits.decimalsOf(bytes, from, to);
            return Digits.signed(bytes, from, to, decimals);
        }
        return units;
    }

    /** Removes the currency, and replaces a suffix K, M or B, as in 1.2M, by an exponent. */
    private static String bare(String text) {
        String bare = DECORATION.matcher(text).replaceAll("");
        int last = bare.length() - 1;
        int thousands = last < 1 ? 0 : "KMB".indexOf(bare.charAt(last)) + 1;
        return thousands == 0 ? bare : bare.substring(0, last) + "e" + 3 * thousands;
    }

    private long decorated(String text) {
        String bare = bare(text);
        if (!(comma ? WITH_COMMA : WITH_POINT).matcher(bare).matches()) {
            return Digits.NOT_A_NUMBER;
        }
        if (mark.isEmpty() && bare.contains(",") && markOf(bare).isEmpty()) {
            throw new InvalidRow(
                    RecordVerdict.AMBIGUOUS,
                    "'" + text + "' could be " + bare.replace(",", "") + " or " + bare.replace(',', '.')
                            + ", choose with --decimal-mark point or comma");
        }
        byte[] digits = (comma ? bare.replace(".", "").replace(',', '.') : bare.replace(",", ""))
                .getBytes(StandardCharsets.US_ASCII);
        return plain(digits, 0, digits.length);
    }
}
