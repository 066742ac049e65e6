package dev.bourse.reporting.model;

import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.TickHistory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Continues the reports from the state of the exchange, because outputs before it were deleted. Open orders get their
 * current values, and orders that are no longer open end. The database turns differences of balances into transfers.
 */
final class StateComparison implements ExchangeStateVisitor {
    /** The reason that is recorded for an order whose end was in the missed outputs. */
    static final String UNKNOWN = "unknown";

    private final ReportingModel model;
    private final EnumNames names = new EnumNames();
    private final Rows balances = new Rows(Integer.class, Integer.class, Long.class);
    private final Set<Long> open = new HashSet<>();

    /** The last output that the reports have. */
    private final long known;

    StateComparison(ReportingModel model) {
        this.model = model;
        known = model.number;
    }

    void apply(ExchangeState exchange) {
        model.number = exchange.number();
        model.since = exchange.number();
        model.timelines = exchange.timelines();
        model.batch.advance(exchange.number(), exchange.time());
        exchange.visit(this);
        List.copyOf(model.orders.values()).stream()
                .filter(order -> !open.contains(order.id))
                .forEach(order -> {
                    model.batch.change(order);
                    model.end(order, UNKNOWN);
                });
        model.batch.state(balances);
    }

    @Override
    public void action(CorporateAction action) {
        model.batch.symbols().remember(action);
    }

    @Override
    public void asset(int id, String symbol, int decimals) {
        model.batch.assets().put(id).put(symbol).put(decimals);
        model.batch.symbols().asset(id, symbol);
    }

    @Override
    public void instrument(ExchangeInstrument of) {
        model.batch
                .instruments()
                .put(of.id())
                .put(of.symbol())
                .put(of.base())
                .put(of.quote())
                .put(of.lotBaseUnits())
                .put(of.tickQuoteUnits())
                .put(of.ticks().listed());
        model.batch.symbols().instrument(of.id(), of.symbol());
        if (!model.instruments.containsKey(of.id())) {
            model.instruments.put(
                    of.id(), new TradedInstrument(of.base(), of.quote(), of.lotBaseUnits(), new BestPrices()));
        }
        for (TickHistory.Change change : of.ticks().changes()) {
            if (change.output() > known) {
                model.refine(of.id(), change, change.divisor() / of.ticks().divisorAt(change.output() - 1));
            }
        }
    }

    @Override
    public void firmAccount(int account, int firm, String name, boolean block) {
        model.batch.firmAccounts().put(account).put(firm).put(name).put(block);
    }

    @Override
    public void balance(int account, int asset, long available, long held) {
        balances.put(account).put(asset).put(available + held);
    }

    @Override
    public void order(ExchangeOrder of) {
        boolean buy = of.side() == Side.BUY;
        BestPrices prices = model.instrument(of.instrument()).prices();
        ReportedOrder order = model.orders.get(of.id());
        if (order == null) {
            order = new ReportedOrder(model.batch.time(), of.id(), of.account(), of.instrument(), buy);
            order.type = names.of(of.terms().type());
            order.timeInForce = names.of(of.terms().timeInForce());
            order.accepted = model.number;
            model.orders.put(of.id(), order);
        }
        prices.remove(order);
        order.type = of.terms().isOco() ? EnumNames.OCO : order.type;
        long stopPrice = of.terms().triggerPrice();
        order.change(of.price(), stopPrice, of.filled() + of.remaining());
        order.filled = of.filled();
        if (!of.waits()) {
            prices.add(order);
        }
        if (of.terms().sellsShort()) {
            model.batch.sellsShort(of.id());
        }
        open.add(of.id());
        model.batch.change(order);
    }
}
