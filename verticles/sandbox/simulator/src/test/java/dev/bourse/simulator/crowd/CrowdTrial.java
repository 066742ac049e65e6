package dev.bourse.simulator.crowd;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A crowd, and an outsider who trades its first stock. Prices are in ticks. */
final class CrowdTrial extends OutputObserver {
    static final CrowdScenario BUSIEST = CrowdScenario.standard(1);
    static final CrowdMix NO_NEWS = new CrowdMix(55, 20, 15, 10, 1, 0);
    static final TradingCalendar ALWAYS = TradingCalendar.of(TradingCalendar.CONTINUOUS);
    static final TradingCalendar NEW_YORK = TradingCalendar.of(TradingCalendar.US_EQUITIES);
    /** A Monday. */
    static final long MIDNIGHT = DayShape.micros(Instant.parse("2025-01-06T05:00:00Z"));

    static final long NOON = DayShape.micros(Instant.parse("2025-01-06T12:00:00Z"));

    final SimulatedExchange exchange;
    final List<Headline> news = new ArrayList<>();
    final List<Phase> phases = new ArrayList<>();
    final List<RejectReason> rejections = new ArrayList<>();
    long trades;
    /** What aggressive orders have bought, less what they have sold. */
    long netTaken;

    long digest;
    long position;
    long cash;

    CrowdTrial(OrderFlow flow, TradingCalendar calendar, long start) {
        exchange = new SimulatedExchange(flow, calendar, start, 1);
        exchange.observe(this);
        exchange.read(news::add);
    }

    /** A market that has traded for a minute. */
    static CrowdTrial atNoon(CrowdScenario scenario, long seed) {
        return new CrowdTrial(new Crowd(scenario, seed), ALWAYS, NOON).pass(Duration.ofMinutes(1));
    }

    CrowdTrial pass(Duration time) {
        exchange.runUntil(exchange.now() + time.toNanos() / 1_000);
        return this;
    }

    CrowdTrial seconds(long seconds) {
        return pass(Duration.ofSeconds(seconds));
    }

    OrderBook book() {
        return exchange.view().book(1);
    }

    long bid() {
        return book().bestPrice(dev.bourse.exchange.matching.Side.BUY);
    }

    long ask() {
        return book().bestPrice(dev.bourse.exchange.matching.Side.SELL);
    }

    /** The levels of the thinner side. */
    int levels() {
        return Math.min(
                book().levelCount(dev.bourse.exchange.matching.Side.BUY),
                book().levelCount(dev.bourse.exchange.matching.Side.SELL));
    }

    /** The middle of the first stock. */
    double mid() {
        return mid(0);
    }

    double mid(int index) {
        OrderBook book = exchange.view().book(index + 1);
        long bid = book.bestPrice(dev.bourse.exchange.matching.Side.BUY);
        long ask = book.bestPrice(dev.bourse.exchange.matching.Side.SELL);
        return bid == OrderBook.NO_PRICE || ask == OrderBook.NO_PRICE ? (double) book.lastPrice() : (bid + ask) / 2.0;
    }

    /** Buys at once, or sells if the number is negative. */
    CrowdTrial take(long lots) {
        return lots == 0 ? this : order(lots, Math.round(mid() * (lots > 0 ? 1.05 : 0.95)), TimeInForce.IOC);
    }

    CrowdTrial order(long lots, long price, TimeInForce timeInForce) {
        return order(exchange.ownAccount(), lots, price, timeInForce);
    }

    /** Opens and funds a further account outside the crowd. Its trades count for the same position and cash. */
    int accomplice() {
        int account = exchange.ownAccount() + 1;
        exchange.send(exchange.writer().openAccount(0, account));
        exchange.send(exchange.writer().changeKyc(0, account, Kyc.VERIFIED));
        for (int asset = 1; asset <= 2; asset++) {
            exchange.send(exchange.writer().deposit(0, account, asset, 1_000_000_000_000L, asset));
        }
        return account;
    }

    CrowdTrial order(int account, long lots, long price, TimeInForce timeInForce) {
        exchange.send(NewOrder.of(1)
                .side(lots > 0 ? Side.BUY : Side.SELL)
                .timeInForce(timeInForce)
                .price(price)
                .quantity(Math.abs(lots))
                .build()
                .command(0, account));
        return this;
    }

    /** Takes in equal parts, with a pause after each. */
    CrowdTrial split(long lots, int parts, Duration pause) {
        for (int part = 0; part < parts; part++) {
            take(lots / parts).pass(pause);
        }
        return this;
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        trades += event.side() == Side.BUY ? 1 : 0;
        digest = 31 * (31 * (31 * digest + outputTime()) + event.price()) + event.quantity();
        long lots = event.side() == Side.BUY ? event.quantity() : -event.quantity();
        netTaken += event.liquidity() == Liquidity.TAKER ? lots : 0;
        if (event.accountId() >= exchange.ownAccount()) {
            position += lots;
            cash -= lots * event.price();
        }
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        if (event.instrumentId() == 1) {
            phases.add(event.phase());
        }
    }

    @Override
    public void onRejected(RejectedDecoder event) {
        rejections.add(event.reason());
    }
}
