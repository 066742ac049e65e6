package dev.bourse.exchange.order;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.OrderOptionsSetEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;

/** The builder of {@link OrderOptions}. It can be read and reused, so that the core allocates nothing. */
public final class OptionFields {
    public long amount;
    public long ocoStopPrice;
    public long ocoLimitPrice;
    public long trailingDistance;
    public long trailingBps;
    public long takeProfitPrice;
    public long stopLossPrice;
    public long stopLossLimitPrice;
    public long connectionId;
    public long parentId;

    /** Sets the amount in quote units from which the core calculates the quantity. */
    public OptionFields amount(long value) {
        amount = value;
        return this;
    }

    /** Sets the stop price in ticks at which the stop leg replaces the limit leg. */
    public OptionFields ocoStopPrice(long value) {
        ocoStopPrice = value;
        return this;
    }

    /** Sets the limit of the stop leg in ticks. A buy needs it. */
    public OptionFields ocoLimitPrice(long value) {
        ocoLimitPrice = value;
        return this;
    }

    /** Sets the distance from the best traded price in ticks. */
    public OptionFields trailingDistance(long value) {
        trailingDistance = value;
        return this;
    }

    /** Sets the distance from the best traded price in basis points. */
    public OptionFields trailingBps(long value) {
        trailingBps = value;
        return this;
    }

    /** Sets the limit of the exit order in ticks. */
    public OptionFields takeProfitPrice(long value) {
        takeProfitPrice = value;
        return this;
    }

    /** Sets the stop price of the exit order in ticks. */
    public OptionFields stopLossPrice(long value) {
        stopLossPrice = value;
        return this;
    }

    /** Sets the limit of the exit order after its stop price in ticks. */
    public OptionFields stopLossLimitPrice(long value) {
        stopLossLimitPrice = value;
        return this;
    }

    /** Sets the connection whose cancel timer cancels the order. */
    public OptionFields connectionId(long value) {
        connectionId = value;
        return this;
    }

    /** Sets the bracket order of an exit order. */
    public OptionFields parentId(long value) {
        parentId = value;
        return this;
    }

    /** Reads the options of a command. */
    public void read(PlaceOrderWithOptionsDecoder command) {
        amount = command.amount();
        ocoStopPrice = command.ocoStopPrice();
        ocoLimitPrice = command.ocoLimitPrice();
        trailingDistance = command.trailingDistance();
        trailingBps = command.trailingBps();
        takeProfitPrice = command.takeProfitPrice();
        stopLossPrice = command.stopLossPrice();
        stopLossLimitPrice = command.stopLossLimitPrice();
        connectionId = command.connectionId();
        parentId = 0;
    }

    /** Copies other options. */
    public void set(OptionFields other) {
        amount = other.amount;
        ocoStopPrice = other.ocoStopPrice;
        ocoLimitPrice = other.ocoLimitPrice;
        trailingDistance = other.trailingDistance;
        trailingBps = other.trailingBps;
        takeProfitPrice = other.takeProfitPrice;
        stopLossPrice = other.stopLossPrice;
        stopLossLimitPrice = other.stopLossLimitPrice;
        connectionId = other.connectionId;
        parentId = other.parentId;
    }

    /** Copies immutable options. */
    public void set(OrderOptions other) {
        amount = other.amount();
        ocoStopPrice = other.ocoStopPrice();
        ocoLimitPrice = other.ocoLimitPrice();
        trailingDistance = other.trailingDistance();
        trailingBps = other.trailingBps();
        takeProfitPrice = other.takeProfitPrice();
        stopLossPrice = other.stopLossPrice();
        stopLossLimitPrice = other.stopLossLimitPrice();
        connectionId = other.connectionId();
        parentId = other.parentId();
    }

    /** Writes the options into an output. */
    public void write(OrderOptionsSetEncoder event) {
        event.amount(amount)
                .ocoStopPrice(ocoStopPrice)
                .ocoLimitPrice(ocoLimitPrice)
                .trailingDistance(trailingDistance)
                .trailingBps(trailingBps)
                .takeProfitPrice(takeProfitPrice)
                .stopLossPrice(stopLossPrice)
                .stopLossLimitPrice(stopLossLimitPrice)
                .connectionId(connectionId)
                .parentId(parentId);
    }

    /** Returns an immutable copy. */
    public OrderOptions build() {
        return new OrderOptions(
                amount,
                ocoStopPrice,
                ocoLimitPrice,
                trailingDistance,
                trailingBps,
                takeProfitPrice,
                stopLossPrice,
                stopLossLimitPrice,
                connectionId,
                parentId);
    }

    public boolean isOco() {
        return ocoStopPrice != 0;
    }

    public boolean isTrailing() {
        return (trailingDistance | trailingBps) != 0;
    }

    public boolean isBracket() {
        return (takeProfitPrice | stopLossPrice | stopLossLimitPrice) != 0;
    }

    /** Returns the stop price that trails a traded price. Basis points are rounded down, but to at least one tick. */
    public long trailingStop(boolean buy, long tradedPrice) {
        long distance = trailingBps == 0 ? trailingDistance : Math.max(1, Money.fee(tradedPrice, (int) trailingBps));
        return buy ? tradedPrice + distance : tradedPrice - distance;
    }

    /** Returns the limit of the stop leg for another stop price, from which it keeps its distance, or 0 for none. */
    public long ocoLimitAt(long stopPrice) {
        return ocoLimitPrice == 0 ? 0 : ocoLimitPrice + (stopPrice - ocoStopPrice);
    }
}
