package dev.bourse.market.instrument;

import dev.bourse.market.message.StateField;

/**
 * The decimals of an instrument's values.
 *
 * @param fine decimals of averages
 */
public record Scale(int price, int size, int fine) {
    /** The decimals with which an instrument was registered. */
    public static Scale of(Instrument instrument) {
        int price = instrument.priceDecimals();
        return new Scale(price, instrument.sizeDecimals(), price + StateField.FINE_DECIMALS);
    }
}
