package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.BookImage;
import dev.bourse.exchange.matching.MatchingPolicy;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderVisitor;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;

/**
 * Saves and loads the complete state of the core as numbers: first counters and tables, then each instrument with its
 * book and its orders by priority. Equal states give equal numbers, whether a core has applied all commands or was
 * loaded. Not thread-safe.
 */
final class CoreImage {
    /** Version of the format. Increase it with every change of the format, or of the hash of the same state. */
    static final int VERSION = 9;

    private static final int NO_PHASE = Phase.values().length;

    private final CoreState state;
    private final BookImage bookImage = new BookImage();
    private final BookOrders bookOrders = new BookOrders();

    CoreImage(CoreState state) {
        this.state = state;
    }

    void save(StateWriter out) {
        out.putLong(VERSION);
        state.numbering.save(out);
        out.putLong(state.settlement.matches());
        state.capacities.save(out);
        state.assets.save(out);
        state.accounts.ledger().save(out);
        state.clientOrderIds.save(out);
        state.transfers.save(out);
        state.firms.save(out);
        state.blockTrades.save(out);
        state.allocations.save(out);
        state.orders.save(out);
        state.expiries.save(out);
        state.markets.save(out);
        state.phases.save(out);
        out.putLong(state.instruments.count());
        for (int i = 0; i < state.instruments.count(); i++) {
            saveInstrument(state.instruments.at(i), out);
        }
        state.contingent.save(out);
        state.cancelTimers.save(out);
    }

    void load(StateReader in) {
        in.getInt("version of the state", VERSION, VERSION);
        state.clearBooks();
        state.numbering.load(in);
        state.settlement.setMatches(in.getLong());
        state.capacities.load(in);
        state.store.setMaxOrders(state.capacities.orders());
        state.assets.load(in);
        state.accounts.ledger().load(in);
        state.clientOrderIds.load(in);
        state.transfers.load(in);
        state.firms.load(in);
        state.blockTrades.load(in);
        state.allocations.load(in);
        state.orders.load(in);
        state.expiries.load(in);
        state.markets.load(in);
        state.phases.load(in);
        int instruments = in.getInt("instruments", 0, Instruments.MAX_ID);
        for (int i = 0; i < instruments; i++) {
            CoreInstrument loaded = loadInstrument(in);
            state.instruments.add(loaded);
            state.phases.loaded(loaded);
        }
        state.contingent.load(in, state.instruments);
        state.cancelTimers.load(in);
    }

    private void saveInstrument(CoreInstrument instrument, StateWriter out) {
        out.putLong(instrument.id);
        out.putLong(instrument.marketId);
        out.putLong(instrument.baseAssetId);
        out.putLong(instrument.quoteAssetId);
        out.putLong(instrument.lotBaseUnits);
        out.putLong(instrument.tickQuoteUnits);
        out.putLong(instrument.symbolFirst);
        out.putLong(instrument.symbolLast);
        out.putLong(instrument.makerFeeBps);
        out.putLong(instrument.takerFeeBps);
        out.putLong(instrument.delisted ? 1 : 0);
        out.putLong(instrument.phaseAfterHalt == null ? NO_PHASE : instrument.phaseAfterHalt.code());
        out.putLong(instrument.timer);
        instrument.limits.save(out);
        OrderBook book = instrument.book;
        book.copyTo(bookImage);
        out.putLong(bookImage.phase.code());
        out.putLong(bookImage.policy.code());
        out.putLong(bookImage.lastPrice);
        out.putLong(bookImage.referencePrice);
        out.putLong(bookImage.marketPrice);
        out.putLong(bookImage.collarBps);
        out.putLong(bookImage.bandBps);
        out.putLong(bookImage.interrupts ? 1 : 0);
        out.putLong(bookImage.tradedLow);
        out.putLong(bookImage.tradedHigh);
        OrderVisitor visitor = bookOrders.savingTo(out);
        for (int code = 0; code < 2; code++) {
            Side side = Side.of(code);
            out.putLong(book.orderCount(side));
            book.visitOrders(side, visitor);
            out.putLong(book.waitingCount(side));
            book.visitWaiting(side, visitor);
        }
    }

    private CoreInstrument loadInstrument(StateReader in) {
        int id = in.getInt("instrument", 1, Instruments.MAX_ID);
        int marketId = in.getInt("market", 0, state.markets.count() - 1);
        int baseAssetId = in.getInt("base asset", 1, Integer.MAX_VALUE);
        int quoteAssetId = in.getInt("quote asset", 1, Integer.MAX_VALUE);
        CoreInstrument instrument = new CoreInstrument(
                id,
                marketId,
                baseAssetId,
                quoteAssetId,
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                new OrderBook(id, state.store, state.settlement),
                state.balances.balance(state.accounts.find(Accounts.EXCHANGE), quoteAssetId),
                state.instruments.holding(id, baseAssetId));
        instrument.makerFeeBps = in.getInt("maker fee", 0, Money.FULL_BPS);
        instrument.takerFeeBps = in.getInt("taker fee", 0, Money.FULL_BPS);
        instrument.delisted = in.getInt("delisted flag", 0, 1) == 1;
        int phaseAfterHalt = in.getInt("phase after the halt", 0, NO_PHASE);
        instrument.phaseAfterHalt = phaseAfterHalt == NO_PHASE ? null : Phase.of(phaseAfterHalt);
        instrument.timer = in.getLong();
        instrument.limits.load(in);
        loadBook(instrument.book, in);
        return instrument;
    }

    private void loadBook(OrderBook book, StateReader in) {
        book.copyTo(bookImage);
        bookImage.phase = Phase.of(in.getInt("phase", 0, NO_PHASE - 1));
        bookImage.policy = MatchingPolicy.of(in.getInt("matching policy", 0, MatchingPolicy.values().length - 1));
        bookImage.lastPrice = in.getLong();
        bookImage.referencePrice = in.getLong();
        bookImage.marketPrice = in.getLong();
        bookImage.collarBps = in.getInt("collar", 0, Money.FULL_BPS);
        bookImage.bandBps = in.getInt("band", 0, Money.FULL_BPS);
        bookImage.interrupts = in.getInt("interruption flag", 0, 1) == 1;
        bookImage.tradedLow = in.getLong();
        bookImage.tradedHigh = in.getLong();
        book.restore(bookImage);
        for (int code = 0; code < 2; code++) {
            Side side = Side.of(code);
            for (int kind = 0; kind < 2; kind++) {
                int count = in.getInt("orders of a side", 0, OrderBook.MAX_ORDERS_PER_SIDE);
                for (int i = 0; i < count; i++) {
                    book.restoreOrder(bookOrders.load(in, side, state.orders));
                }
            }
        }
    }
}
