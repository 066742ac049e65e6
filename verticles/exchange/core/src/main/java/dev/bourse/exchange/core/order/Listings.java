package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PhaseTimers;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.market.snapshot.Snapshot;

/** Lists instruments, and connects their books to the {@link Settlement}. Not thread-safe. */
public final class Listings {
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final Instruments instruments;
    private final PhaseTimers phaseTimers;
    private final OrderStore store;
    private final OrderRecords orders;
    private final Settlement settlement;

    public Listings(CoreTables tables, Settlement settlement) {
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.instruments = tables.instruments;
        this.phaseTimers = tables.phaseTimers;
        this.store = tables.store;
        this.orders = tables.orders;
        this.settlement = settlement;
    }

    /** Creates an instrument with an empty book, and adds it. */
    public CoreInstrument list(CoreInstrument.Listing listing) {
        CoreInstrument instrument = new CoreInstrument(
                listing,
                assets,
                new OrderBook(listing.id(), store, settlement),
                balances.balance(accounts.find(Accounts.EXCHANGE), listing.quoteAssetId()),
                instruments.holding(listing.id(), listing.baseAssetId()));
        instruments.add(instrument);
        return instrument;
    }

    /** Saves or loads each instrument with its book. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            phaseTimers.clear();
        }
        snapshot.objects(
                "instruments",
                instruments.all(),
                CoreInstrument.Listing.class,
                CoreInstrument::listing,
                this::list,
                instrument -> {
                    instrument.transfer(snapshot, orders);
                    if (snapshot.isLoading()) {
                        phaseTimers.loaded(instrument);
                    }
                });
    }
}
