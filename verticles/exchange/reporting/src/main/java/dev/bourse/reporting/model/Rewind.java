package dev.bourse.reporting.model;

import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;

/**
 * Rolls the reports back to a state of the exchange, because a restore has abandoned their last outputs. An order's row
 * has only its latest values, so the earlier ones must come from a snapshot. That snapshot is at or before the fork,
 * and the outputs between the two are read again.
 *
 * @param stored what the database has
 * @param fork the last output that the restore has kept. Later rows are set aside
 * @param state the state to which the reports go back
 */
public record Rewind(StoredState stored, long fork, ExchangeState state) {
    /**
     * The contents of the state, as rows.
     *
     * @param assets the id of each asset
     * @param instruments the id of each instrument
     * @param firmAccounts the number of each account of a firm
     * @param orders id, price, quantity, filled quantity, whether it rests, and stop price of each open order
     * @param owners id, account, instrument, whether it buys, and type of each open order
     * @param balances account, asset and amount of each balance
     */
    public record Kept(
            Rows assets,
            Rows instruments,
            Rows firmAccounts,
            Rows orders,
            Rows owners,
            Rows balances,
            Symbols symbols) {}

    /** Lists the contents of the state. */
    public Kept kept() {
        Kept kept = new Kept(
                new Rows(Integer.class),
                new Rows(Integer.class),
                new Rows(Integer.class),
                new Rows(Long.class, Long.class, Long.class, Long.class, Boolean.class, Long.class),
                new Rows(Long.class, Integer.class, Integer.class, Boolean.class, String.class),
                new Rows(Integer.class, Integer.class, Long.class),
                new Symbols());
        EnumNames names = new EnumNames();
        state.visit(new ExchangeStateVisitor() {
            @Override
            public void asset(int id, String symbol, int decimals) {
                kept.assets().put(id);
                kept.symbols().asset(id, symbol);
            }

            @Override
            public void instrument(ExchangeInstrument of) {
                kept.instruments().put(of.id());
                kept.symbols().instrument(of.id(), of.symbol());
            }

            @Override
            public void firmAccount(int account, int firm, String name, boolean block) {
                kept.firmAccounts().put(account);
            }

            @Override
            public void balance(int account, int asset, long available, long held) {
                kept.balances().put(account).put(asset).put(available + held);
            }

            @Override
            public void order(ExchangeOrder of) {
                kept.owners()
                        .put(of.id())
                        .put(of.account())
                        .put(of.instrument())
                        .put(of.side() == Side.BUY)
                        .put(names.of(of.terms().type()));
                kept.orders()
                        .put(of.id())
                        .put(of.price())
                        .put(of.filled() + of.remaining())
                        .put(of.filled())
                        // A market order in an auction is in the book, but at no price.
                        .put(!of.waits() && of.price() != 0)
                        .put(of.terms().triggerPrice());
            }
        });
        return kept;
    }
}
