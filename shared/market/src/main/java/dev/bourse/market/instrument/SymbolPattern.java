package dev.bourse.market.instrument;

/**
 * Selects symbols. {@code *} stands for any characters and {@code ?} for one, so {@code BANK*} selects {@code BANK01}.
 * All other characters stand for themselves, in the same case.
 *
 * @param text 1 to 64 characters
 */
public record SymbolPattern(String text) {
    private static final int MAX_LENGTH = 64;

    /** @throws IllegalArgumentException if the text is empty or too long */
    public SymbolPattern {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "pattern must have 1 to " + MAX_LENGTH + " characters, such as BANK*, but is '" + text + "'");
        }
    }

    /** Whether the pattern is a plain symbol. */
    public boolean isLiteral() {
        return text.indexOf('*') < 0 && text.indexOf('?') < 0;
    }

    /** Whether the pattern selects the symbol. The steps are at most the product of both lengths, for any pattern. */
    public boolean matches(String symbol) {
        int at = 0;
        int star = -1;
        int retry = 0;
        int next = 0;
        while (next < symbol.length()) {
            if (has(at, '*')) {
                star = at++;
                retry = next;
            } else if (has(at, '?') || has(at, symbol.charAt(next))) {
                at++;
                next++;
            } else if (star >= 0) {
                at = star + 1;
                next = ++retry;
            } else {
                return false;
            }
        }
        while (has(at, '*')) {
            at++;
        }
        return at == text.length();
    }

    private boolean has(int at, char character) {
        return at < text.length() && text.charAt(at) == character;
    }

    @Override
    public String toString() {
        return text;
    }
}
