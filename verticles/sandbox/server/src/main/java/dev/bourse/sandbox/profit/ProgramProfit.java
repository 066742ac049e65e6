package dev.bourse.sandbox.profit;

import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade.Terms;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.EventRing;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.sandbox.market.HouseFaults;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The profit of an account's own trades after fees, at the last prices. The account's positions cannot tell it, because
 * they include what the trader was given. Not thread-safe.
 */
public final class ProgramProfit {
    private final int account;
    private final Map<Integer, NetTrades> byInstrument = new HashMap<>();
    private long sequence;

    /** What the trades in one instrument have brought in, as of an output. Either amount can be negative. */
    private record NetTrades(BigDecimal quantity, BigDecimal cash, long sequence) {}

    public ProgramProfit(int account) {
        this.account = account;
    }

    /** Reads the account's new events. Call it after each one, because the model forgets old ones. */
    public void follow(ReadModel model) {
        EventRing<AccountEvent> events = model.account(account).orElseThrow().events();
        for (int next = events.firstAfter(sequence); next < events.size(); next++) {
            AccountEvent event = events.get(next);
            sequence = event.sequence();
            if (event instanceof AccountEvent.Executed fill) {
                add(model, fill.order(), new Terms(0, fill.quantity(), fill.value(), fill.fee(), fill.baseFee()), 1);
            } else if (event instanceof AccountEvent.Amended amended) {
                add(model, amended.order(), amended.before(), -1);
                add(model, amended.order(), amended.amendment().terms(), 1);
            }
        }
    }

    /** The profit by the symbol of each currency in which the program has traded. */
    public SortedMap<String, BigDecimal> byCurrency(ReadModel model) {
        SortedMap<String, BigDecimal> profits = new TreeMap<>();
        for (int id : byInstrument.keySet()) {
            ListedInstrument instrument = model.instrument(id).orElseThrow();
            NetTrades net = afterSplits(model, instrument);
            BigDecimal price = instrument.tick().times(instrument.lastPrice());
            BigDecimal profit = net.cash().add(net.quantity().multiply(price));
            profits.merge(
                    instrument.quote().symbol(),
                    profit.setScale(instrument.quote().decimals(), RoundingMode.HALF_EVEN),
                    BigDecimal::add);
        }
        return profits;
    }

    private void add(ReadModel model, Order order, Terms trade, int times) {
        if (order.clientOrderId().startsWith(HouseFaults.PERSON)) {
            return;
        }
        ListedInstrument instrument = order.instrument();
        int sign = order.side() == Side.BUY ? 1 : -1;
        long received = sign * instrument.baseUnits(trade.quantity()) - trade.baseFee();
        long paid = sign * trade.value() + trade.fee();
        NetTrades net = afterSplits(model, instrument);
        byInstrument.put(
                instrument.id(),
                new NetTrades(
                        net.quantity().add(instrument.base().step().times(times * received)),
                        net.cash().subtract(instrument.quote().step().times(times * paid)),
                        sequence));
    }

    private NetTrades afterSplits(ReadModel model, ListedInstrument instrument) {
        NetTrades net = byInstrument.getOrDefault(instrument.id(), new NetTrades(BigDecimal.ZERO, BigDecimal.ZERO, 0));
        BigDecimal quantity = net.quantity();
        for (CorporateAction action : model.actions().before(Long.MAX_VALUE)) {
            if (action.isApplied(ActionKind.SPLIT)
                    && action.asset() == instrument.base().id()
                    && action.sequence() > net.sequence()) {
                quantity = quantity.multiply(BigDecimal.valueOf(action.terms().newShares()))
                        .divide(BigDecimal.valueOf(action.terms().oldShares()), MathContext.DECIMAL128);
            }
        }
        return new NetTrades(quantity, net.cash(), net.sequence());
    }
}
