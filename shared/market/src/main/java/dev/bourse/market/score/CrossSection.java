package dev.bourse.market.score;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The opening prices of all instruments in one minute or on one day. Instruments are numbered from 0. */
final class CrossSection {
    private double[] prices = new double[0];

    boolean has(int instrument) {
        return instrument < prices.length && prices[instrument] > 0;
    }

    double price(int instrument) {
        return prices[instrument];
    }

    IntStream instruments() {
        return IntStream.range(0, prices.length).filter(this::has);
    }

    boolean isEmpty() {
        return instruments().findAny().isEmpty();
    }

    /** A price that is not positive has no return, and counts as missing. */
    void put(int instrument, double price) {
        if (instrument >= prices.length) {
            prices = Arrays.copyOf(prices, instrument + 1 + instrument / 4);
        }
        prices[instrument] = price;
    }

    void putAll(CrossSection other) {
        other.instruments().forEach(instrument -> put(instrument, other.price(instrument)));
    }
}
