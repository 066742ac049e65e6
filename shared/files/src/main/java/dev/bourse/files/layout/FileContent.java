package dev.bourse.files.layout;

/**
 * The content of a file, as far as it matters for other files that cover the same time.
 *
 * @param kind such as {@link #TRADES} or {@link #BARS}
 * @param guessedSymbol whether the symbol is a part of the file's name
 */
public record FileContent(String kind, boolean guessedSymbol) {
    /** Single trades. */
    public static final String TRADES = "trades";

    /** Bars of any length. */
    public static final String BARS = "bars";
}
