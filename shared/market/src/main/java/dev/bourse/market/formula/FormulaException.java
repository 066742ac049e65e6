package dev.bourse.market.formula;

/** A formula has a word that is not allowed in its place. The message says what is allowed there. */
public final class FormulaException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final int start;
    private final int end;

    FormulaException(FormulaParser.Token found, String allowed) {
        super("expected " + allowed + ", but found " + (found.text().isEmpty() ? "the end" : "'" + found.text() + "'"));
        start = found.start();
        end = start + found.text().length();
    }

    /** The index of the word's first character. */
    public int start() {
        return start;
    }

    /** The index after its last character. */
    public int end() {
        return end;
    }
}
