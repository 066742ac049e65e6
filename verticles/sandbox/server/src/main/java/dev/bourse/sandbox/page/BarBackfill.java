package dev.bourse.sandbox.page;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.marketdata.EmbeddedMarketData;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.platform.bus.BarJson;
import dev.bourse.platform.bus.BarRequest;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Answers in place of the history, from market data. So a chart has no gap before the first trade that was analysed.
 */
record BarBackfill(EmbeddedMarketData marketData, TradingCalendar calendar) {
    private static final int UNAVAILABLE = 503;

    void answer(Message<JsonObject> message) {
        BarRequest request = BarRequest.of(message.body());
        marketData
                .ask(model -> model.instrument(request.symbol())
                        .flatMap(
                                instrument -> Period.ofWireName(request.period().toString())
                                        .map(period -> bars(instrument, period, request)))
                        .orElse(List.of()))
                .onComplete(
                        bars -> message.reply(JsonObject.of("bars", BarJson.encode(bars))),
                        failure -> message.fail(UNAVAILABLE, failure.getMessage()));
    }

    private List<Bar> bars(InstrumentMarket instrument, Period period, BarRequest request) {
        CandleRing ring = instrument.candles().ring(period);
        return IntStream.range(0, ring.size())
                .mapToObj(ring::newest)
                .filter(candle -> candle.trades() > 0 && candle.start() / 1_000 < request.before())
                .limit(request.limit())
                .map(candle -> bar(instrument.definition(), period, candle, request))
                .toList()
                .reversed();
    }

    private Bar bar(InstrumentDefinition of, Period period, Candle candle, BarRequest request) {
        LongFunction<BigDecimal> price = ticks -> scaled(of.price(ticks), request.priceDecimals());
        Prices ticks = candle.prices();
        Bar.Prices prices = new Bar.Prices(
                price.apply(ticks.open()),
                price.apply(ticks.high()),
                price.apply(ticks.low()),
                price.apply(ticks.close()));
        BigDecimal volume = scaled(of.quantity(candle.volume()), request.sizeDecimals());
        BigDecimal turnover = scaled(of.amount(candle.turnover()), prices.open().scale() + volume.scale());
        BigDecimal withKnownAggressor = BigDecimal.ZERO.setScale(volume.scale());
        return new Bar(
                candle.start(),
                period.endOf(calendar, candle.start()),
                Optional.of(prices),
                new Bar.Totals(volume, withKnownAggressor, withKnownAggressor, turnover, candle.trades()));
    }

    private static BigDecimal scaled(String text, int minDecimals) {
        BigDecimal value = new BigDecimal(text).stripTrailingZeros();
        return value.setScale(Math.max(value.scale(), minDecimals));
    }
}
