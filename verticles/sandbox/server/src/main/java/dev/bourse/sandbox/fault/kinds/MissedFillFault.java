package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.Interventions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The quotes that a marketable limit order would take are pulled just before it arrives, and return right after it. An
 * IOC or FOK order therefore expires, although the price has not moved.
 */
public final class MissedFillFault extends InjectedFault {
    public MissedFillFault() {
        super(fault("missed-fill")
                .on(FaultTrigger.ORDER)
                .percent(0, 0, 99)
                .priority(6)
                .aimsAt(site -> site.placesOrder() && site.is(FaultSite.Trait.MARKETABLE_LIMIT))
                .phrase(fault -> "your order found " + (fault.percent() == 0 ? "no" : "too little") + " liquidity")
                .remedy(_ -> "Check each order's filled quantity, because an order can expire without filling."));
    }

    @Override
    public Map<String, Fault> variants(Fault fault, FaultSite site) {
        return Map.of("with a partial fill", fault.withPercent(50));
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        QuoteFade fade = new QuoteFade(call.venue().account(), fault.percent());
        Promise<Void> armed = Promise.promise();
        call.attempt(
                        fault,
                        () -> call.venue()
                                .inMarket(market -> market.call(fade::arm))
                                .onSuccess(_ -> armed.tryComplete())
                                .compose(_ -> call.concluded())
                                .compose(_ -> call.venue().inMarket(market -> market.call(fade::disarm))))
                .onComplete(_ -> armed.tryComplete());
        return armed.future();
    }

    /** Runs on the market's thread, in the same step as the order, so that no market maker can quote in between. */
    private static final class QuoteFade implements DrivenMarket.OrderHook {
        private record Quote(int owner, long id, long price, long lots) {}

        private final long account;
        private final int percent;
        private boolean happened;

        QuoteFade(long account, int percent) {
            this.account = account;
            this.percent = percent;
        }

        boolean arm(DrivenMarket market) {
            return market.orderHooks().add(this);
        }

        boolean disarm(DrivenMarket market) {
            market.orderHooks().remove(this);
            return happened;
        }

        @Override
        public Runnable before(DrivenMarket market, PlaceOrderDecoder order) {
            List<Quote> quotes = happened || order.accountId() != account ? List.of() : inReach(market, order);
            if (quotes.isEmpty()) {
                return () -> {};
            }
            happened = true;
            quotes.forEach(quote -> market.send(market.writer().cancelOrder(0, quote.owner(), quote.id())));
            long left = market.listing(order.instrumentId()).whole(order.quantity() * percent / 100);
            if (left > 0) {
                offer(market, order, quotes.getFirst().price(), left);
            }
            return () -> quotes.forEach(quote -> offer(market, order, quote.price(), quote.lots()));
        }

        private static List<Quote> inReach(DrivenMarket market, PlaceOrderDecoder order) {
            List<Quote> quotes = new ArrayList<>();
            List<Integer> makers = market.makerAccounts();
            boolean buys = isBuy(order);
            market.view().book(order.instrumentId()).visitOrders(buys ? Side.SELL : Side.BUY, resting -> {
                int owner = Math.toIntExact(resting.accountId);
                boolean crosses = buys ? resting.price <= order.price() : resting.price >= order.price();
                if (order.price() > 0 && crosses && makers.contains(owner)) {
                    quotes.add(new Quote(owner, resting.orderId, resting.price, resting.remaining()));
                }
            });
            return quotes;
        }

        private static void offer(DrivenMarket market, PlaceOrderDecoder taker, long price, long lots) {
            new Interventions(market).place(taker.instrumentId(), !isBuy(taker), price, lots, TimeInForce.GTC);
        }

        private static boolean isBuy(PlaceOrderDecoder order) {
            return Side.valueOf(order.side().name()) == Side.BUY;
        }
    }
}
