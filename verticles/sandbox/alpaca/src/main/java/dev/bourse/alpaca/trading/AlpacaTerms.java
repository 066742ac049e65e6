package dev.bourse.alpaca.trading;

import dev.bourse.gateway.model.ListedInstrument;
import java.math.BigDecimal;
import java.util.stream.Stream;

/** What a replace can change in an order, in shares, dollars and percent. A number is 0 if the order lacks it. */
record AlpacaTerms(
        BigDecimal quantity, BigDecimal limit, BigDecimal stop, BigDecimal trailPrice, BigDecimal trailPercent) {
    AlpacaTerms {
        quantity = quantity.stripTrailingZeros();
        limit = limit.stripTrailingZeros();
        stop = stop.stripTrailingZeros();
        trailPrice = trailPrice.stripTrailingZeros();
        trailPercent = trailPercent.stripTrailingZeros();
    }

    static AlpacaTerms of(BigDecimal quantity, BigDecimal limit, BigDecimal stop) {
        return new AlpacaTerms(quantity, limit, stop, BigDecimal.ZERO, BigDecimal.ZERO);
    }

    AlpacaTerms withQuantity(BigDecimal other) {
        return new AlpacaTerms(other, limit, stop, trailPrice, trailPercent);
    }

    /** Changes only the prices that the order has, and none to 0. */
    AlpacaTerms withPrices(BigDecimal newLimit, BigDecimal newStop) {
        return new AlpacaTerms(quantity, changed(limit, newLimit), changed(stop, newStop), trailPrice, trailPercent);
    }

    /** Changes nothing if both are 0. */
    AlpacaTerms withTrail(BigDecimal price, BigDecimal percent) {
        return price.signum() == 0 && percent.signum() == 0
                ? this
                : new AlpacaTerms(quantity, limit, stop, price, percent);
    }

    /** The limit, or else the stop price, or else the stock's last price. */
    BigDecimal likelyPrice(ListedInstrument stock) {
        return Stream.of(limit, stop)
                .filter(price -> price.signum() != 0)
                .findFirst()
                .orElse(StockAssets.lastPrice(stock));
    }

    boolean trails() {
        return trailPrice.signum() != 0 || trailPercent.signum() != 0;
    }

    /** Alpaca's name for an order with these prices. */
    String type() {
        if (trails()) {
            return "trailing_stop";
        }
        return stop.signum() == 0
                ? (limit.signum() == 0 ? "market" : "limit")
                : limit.signum() == 0 ? "stop" : "stop_limit";
    }

    private static BigDecimal changed(BigDecimal price, BigDecimal wanted) {
        return price.signum() == 0 || wanted.signum() == 0 ? price : wanted;
    }
}
