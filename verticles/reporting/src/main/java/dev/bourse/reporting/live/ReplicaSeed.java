package dev.bourse.reporting.live;

import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.market.snapshot.SnapshotException;
import org.jspecify.annotations.Nullable;

/** Fills a replica with the current state of the exchange. */
final class ReplicaSeed implements ExchangeStateVisitor {
    private final Replica replica;

    ReplicaSeed(Replica replica) {
        this.replica = replica;
    }

    void seed(ExchangeState exchangeState) {
        replica.number = exchangeState.number();
        replica.time = exchangeState.time();
        replica.since = exchangeState.number();
        exchangeState.visit(this);
    }

    @Override
    public void asset(int id, String symbol, int decimals) {
        replica.assets.put(id, new ReplicaAsset(id, symbol, decimals));
    }

    @Override
    public void instrument(ExchangeInstrument of) {
        ReplicaInstrument instrument = new ReplicaInstrument(
                of.id(), of.symbol(), known(of.base()), known(of.quote()), of.lotBaseUnits(), of.tickQuoteUnits());
        instrument.reference(of.marketPrice());
        replica.instruments.put(of.id(), instrument);
    }

    /** Adds every account that ever had a balance, even if it is empty now. */
    @Override
    public void account(ExchangeAccount of) {
        if (of.hadBalance()) {
            replica.account(of.id());
        }
    }

    @Override
    public void balance(int account, int asset, long available, long held) {
        replica.account(account).set(asset, available + held);
    }

    @Override
    public void order(ExchangeOrder of) {
        replica.orders.seed(of);
    }

    private ReplicaAsset known(int id) {
        @Nullable ReplicaAsset found = replica.assets.get(id);
        if (found == null) {
            throw new SnapshotException("the snapshot names asset " + id + ", which it does not have");
        }
        return found;
    }
}
