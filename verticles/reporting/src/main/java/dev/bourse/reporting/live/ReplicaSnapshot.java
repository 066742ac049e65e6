package dev.bourse.reporting.live;

import dev.bourse.exchange.snapshot.SnapshotException;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Saves and loads a replica, or fills it with the current state of the exchange. Increase {@link Replica#LAYOUT} with
 * every change of the format.
 */
final class ReplicaSnapshot implements ExchangeStateVisitor {
    private static final int LONGEST_SYMBOL = 64;
    private static final int MAX = Integer.MAX_VALUE;

    private final Replica replica;

    ReplicaSnapshot(Replica replica) {
        this.replica = replica;
    }

    void save(StateWriter out) {
        out.putLong(replica.number);
        out.putLong(replica.time);
        out.putLong(replica.since);
        out.putLong(replica.assets.size());
        replica.assets.values().forEach(asset -> {
            out.putLong(asset.id());
            out.putText(asset.symbol());
            out.putLong(asset.decimals());
        });
        out.putLong(replica.instruments.size());
        replica.instruments.values().forEach(instrument -> instrument.save(out));
        out.putLong(replica.accounts.size());
        replica.accounts.forEachInt((id, account) -> {
            out.putLong(id);
            account.save(out);
        });
        replica.orders.save(out);
    }

    void load(StateReader in) {
        replica.number = in.getLong();
        replica.time = in.getLong();
        replica.since = in.getLong();
        for (int left = in.getInt("assets", 0, MAX); left > 0; left--) {
            asset(
                    in.getInt("asset", 0, MAX),
                    in.getText("symbol", LONGEST_SYMBOL),
                    in.getInt("decimals", 0, LONGEST_SYMBOL));
        }
        for (int left = in.getInt("instruments", 0, MAX); left > 0; left--) {
            ReplicaInstrument instrument = new ReplicaInstrument(
                    in.getInt("instrument", 0, MAX),
                    in.getText("symbol", LONGEST_SYMBOL),
                    known(in.getInt("base asset", 0, MAX)),
                    known(in.getInt("quote asset", 0, MAX)),
                    in.getLong(),
                    in.getLong());
            instrument.load(in);
            replica.instruments.put(instrument.id, instrument);
        }
        for (int left = in.getInt("accounts", 0, MAX); left > 0; left--) {
            replica.account(in.getInt("account", 0, MAX)).load(in);
        }
        replica.orders.load(in);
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
