package dev.bourse.files.format;

import dev.bourse.market.message.TickFlags;
import java.nio.charset.StandardCharsets;

/**
 * Decides which statistics a US trade updates, such as last price and volume, by the sale condition tables of the
 * consolidated tape (CTS and UTP). With several conditions, a trade updates only those that all conditions allow.
 * docs/concepts/ticks.md has the table.
 */
public final class SaleConditions {
    /** The warning about {@linkplain #areVendorCodes a vendor's own codes}. */
    public static final String IGNORED =
            "numeric and word conditions are ignored; only US tape condition codes are applied";

    /** The letter of each bit in the masks of AlgoSeek and LEAN, from the lowest on. {@code @} restricts nothing. */
    private static final String LETTER_OF_BIT = "@CNRYFO654TL1TZSA@VDWXHKMPQ@E@@I";

    private static final int SAMPLE_SIZE = 200;

    private int sampled;
    private boolean hasNumbers;
    private boolean hasLetters;

    /** Notes the conditions of one of the first trades of a file or a vendor. Later ones are ignored. */
    public void sample(byte[] bytes, int from, int to) {
        if (sampled < SAMPLE_SIZE && to > from) {
            sampled++;
            String text = new String(bytes, from, to - from, StandardCharsets.US_ASCII);
            hasNumbers |= text.matches("(\\W*\\d){2}[\\W\\d]*");
            hasLetters |= text.matches("[\\W\\d]*[@A-MO-Z].*");
        }
    }

    /** Whether these are the vendor's own codes, which restrict nothing. Next to numbers such as 37, a 4 is one too. */
    public boolean areVendorCodes(byte[] bytes, int from, int to) {
        return to > from && ((hasNumbers && !hasLetters) || !areTapeCodes(bytes, from, to));
    }

    /**
     * The {@link TickFlags} of the condition letters in {@code bytes[from, to)}, such as {@code @F T}. Anything but
     * {@linkplain #areTapeCodes tape codes} restricts nothing.
     */
    public static int flags(byte[] bytes, int from, int to) {
        int flags = 0;
        for (int index = from; index < to; index++) {
            flags |= ofLetter((char) bytes[index]);
        }
        return flags != 0 && areTapeCodes(bytes, from, to) ? resolved(flags) : 0;
    }

    /**
     * Whether a string has up to four codes of the tape. The codes 4 to 9 exclude each other, so several digits without
     * a letter are a vendor's own numbers.
     */
    private static boolean areTapeCodes(byte[] bytes, int from, int to) {
        int letters = 0;
        int codes = 0;
        for (int index = from; index < to; index++) {
            if (Character.isLowerCase(bytes[index]) || (bytes[index] == 'N' && isNull(bytes, from, to))) {
                return false;
            }
            letters += bytes[index] >= '@' && bytes[index] <= 'Z' ? 1 : 0;
            codes += Character.isLetterOrDigit(bytes[index]) ? 1 : 0;
        }
        return codes <= (letters > 0 ? 4 : 1);
    }

    private static boolean isNull(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.US_ASCII).matches(" *N(AN|ULL|ONE|/?A) *");
    }

    /** The {@link TickFlags} of a mask of AlgoSeek and LEAN. */
    public static int ofMask(int mask) {
        int flags = 0;
        for (int rest = mask; rest != 0; rest &= rest - 1) {
            flags |= ofLetter(LETTER_OF_BIT.charAt(Integer.numberOfTrailingZeros(rest)));
        }
        return resolved(flags);
    }

    /** An extended-hours trade with a further restriction, such as an odd lot, sets no price at all. */
    private static int resolved(int flags) {
        if ((flags & TickFlags.FORM_T) == 0) {
            return flags;
        }
        return TickFlags.VOLUME_ONLY | (TickFlags.setsLast(flags) ? flags : flags & ~TickFlags.FORM_T);
    }

    private static int ofLetter(char letter) {
        return switch (letter) {
            // Average price, price variation, odd lot, contingent
            case 'B', 'W', 'H', 'I', 'V', '7' -> TickFlags.VOLUME_ONLY;
            // Cash, next day, seller's option, extended hours out of sequence
            case 'C', 'N', 'R', 'U' -> TickFlags.VOLUME_ONLY;
            // Extended hours
            case 'T' -> TickFlags.FORM_T;
            // The closing auction, which is reported after the bell
            case '6' -> TickFlags.REGULAR_HOURS;
            // Out of sequence, bunched sold, prior reference price, derivatively priced
            case 'Z', 'G', 'P', '4' -> TickFlags.NO_LAST;
            // Official close, official open, corrected close: these repeat a trade
            case 'M', 'Q', '9' -> TickFlags.VOLUME_ONLY | TickFlags.NO_VOLUME;
            default -> TickFlags.TRADE;
        };
    }
}
