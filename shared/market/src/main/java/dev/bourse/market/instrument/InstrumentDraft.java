package dev.bourse.market.instrument;

/**
 * An instrument without an id, which the registry assigns. The fields are those of {@link Instrument}, with the same
 * checks.
 */
public record InstrumentDraft(
        String symbol, int priceDecimals, int sizeDecimals, long tickSize, long lotSize, long referencePrice) {

    /**
     * @throws IllegalArgumentException if a field is not allowed. The message names the field, its value and what is
     *     allowed
     */
    public InstrumentDraft {
        new Instrument(0, symbol, priceDecimals, sizeDecimals, tickSize, lotSize, referencePrice);
    }

    /** This instrument with an id. */
    public Instrument withId(int id) {
        return new Instrument(id, symbol, priceDecimals, sizeDecimals, tickSize, lotSize, referencePrice);
    }
}
