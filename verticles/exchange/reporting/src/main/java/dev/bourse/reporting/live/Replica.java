package dev.bourse.reporting.live;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.BalanceListener;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderListener;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.reporting.rule.TradeSide;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A replica of the exchange's accounts and instruments, built from its outputs, for queries over all accounts. Outputs
 * must arrive in the order of their numbers. Used by one thread.
 */
public final class Replica implements ExchangeModel, ListingListener, OrderListener, TradeListener, BalanceListener {
    private final OutputDecoder decoder = new OutputDecoder(this);
    private final Map<Integer, ReplicaAsset> assets = new LinkedHashMap<>();
    private final Map<Integer, ReplicaInstrument> instruments = new LinkedHashMap<>();
    private final Int2ObjectHashMap<AccountPosition> accounts = new Int2ObjectHashMap<>();
    private final OpenOrderTracker orders = new OpenOrderTracker(this::account);
    private long number;
    private long time;
    private long since;

    @Override
    public long number() {
        return number;
    }

    /**
     * The output after which turnover and price ranges start, 0 if they are complete. Accounts and open orders are
     * always complete.
     */
    @Override
    public long since() {
        return since;
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
        time = snapshot.number("time", time);
        since = snapshot.number("since", since);
        snapshot.values("assets", assets.values(), ReplicaAsset.class, asset -> assets.put(asset.id(), asset));
        snapshot.storeAsNumber(ReplicaAsset.class, ReplicaAsset::id, id -> assets.get((int) id));
        snapshot.objects(
                "instruments",
                instruments.values(),
                ReplicaInstrument.Listing.class,
                ReplicaInstrument::listing,
                listing -> instruments.computeIfAbsent(listing.id(), id -> listing.instrument()),
                instrument -> instrument.transfer(snapshot));
        snapshot.objects(
                "accounts", accounts, int.class, id -> new AccountPosition(), account -> account.transfer(snapshot));
        orders.transfer(snapshot);
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        number = exchangeState.number();
        time = exchangeState.time();
        since = exchangeState.number();
        exchangeState.visit(new Seed());
    }

    /** The time of the last output, microseconds since 1970. */
    public long time() {
        return time;
    }

    /** The number of accounts that have had a balance or an order. */
    public int accounts() {
        return accounts.size();
    }

    /** The number of open orders. */
    public int openOrders() {
        return orders.size();
    }

    /** Finds an asset by its symbol. */
    public Optional<ReplicaAsset> asset(String symbol) {
        return assets.values().stream()
                .filter(asset -> asset.symbol().equals(symbol))
                .findFirst();
    }

    /** The quote assets of all instruments, in the order in which the instruments were added. */
    public Collection<ReplicaAsset> quotes() {
        return instruments.values().stream()
                .map(instrument -> instrument.quote)
                .distinct()
                .toList();
    }

    /**
     * The accounts with the highest risk, highest first. Accounts with equal risk are in the order of their numbers.
     * The exchange's own account is left out.
     */
    public List<RiskRow> topByRisk(ReplicaAsset quote, int limit) {
        return new RiskRanking(instruments.values(), quote, time).top(accounts, limit);
    }

    /**
     * The turnover of each instrument, grouped by quote asset, highest first.
     *
     * @param day whether to count only the current trading day
     */
    public List<TurnoverRow> turnover(boolean day) {
        return instruments.values().stream()
                .map(instrument -> instrument.turnover(day))
                .sorted(Comparator.comparingInt((TurnoverRow row) -> row.quote().id())
                        .thenComparing(TurnoverRow::turnover, Comparator.reverseOrder())
                        .thenComparingInt(TurnoverRow::instrument))
                .toList();
    }

    /** The holdings of an account in an asset, in its smallest units. */
    public long owns(int account, int asset) {
        AccountPosition known = accounts.get(account);
        return known == null ? 0 : known.owns(asset);
    }

    /** The number of open orders of an account. */
    public int openOrders(int account) {
        AccountPosition known = accounts.get(account);
        return known == null ? 0 : known.openOrders();
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        decoder.decode(buffer, offset);
    }

    @Override
    public void onHeader(long output, long timeMicros) {
        number = output;
        time = timeMicros;
    }

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        assets.put(event.assetId(), new ReplicaAsset(event.assetId(), event.symbol(), event.decimals()));
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        instruments.put(
                event.instrumentId(),
                new ReplicaInstrument(
                        event.instrumentId(),
                        event.symbol(),
                        known(assets, event.baseAssetId(), "asset"),
                        known(assets, event.quoteAssetId(), "asset"),
                        event.lotBaseUnits(),
                        event.tickQuoteUnits()));
        instrument(event.instrumentId()).tickDivisor = Math.max(1, event.tickDivisor());
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        instrument(event.instrumentId()).refine(event.factor());
    }

    @Override
    public void onPriceBandsSet(PriceBandsSetDecoder event) {
        instrument(event.instrumentId()).reference(event.marketPrice());
    }

    @Override
    public void onTransferChanged(TransferChangedDecoder event) {
        account(event.accountId()).set(event.assetId(), event.available() + event.held());
    }

    @Override
    public void onBalanceAdjusted(BalanceAdjustedDecoder event) {
        account(event.accountId()).set(event.assetId(), event.available() + event.held());
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        instruments.values().forEach(ReplicaInstrument::endDay);
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        orders.add(
                event.orderId(),
                new OpenOrder(event.accountId(), event.instrumentId(), event.side() == Side.BUY, event.quantity()));
    }

    /** The options do not change the open quantity of an order. */
    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {}

    /** The next output has the open quantity. */
    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {}

    /** A stop order was open before it triggered. */
    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {}

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        orders.change(event.orderId(), event.remaining());
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        orders.change(event.orderId(), event.remaining());
    }

    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
        instrument(event.instrumentId()).adjust(Adjustment.of(event), event.marketPrice());
    }

    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        CorporateAction action = CorporateAction.of(event);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            ReplicaInstrument renamed = instrument(action.instrument());
            renamed.symbol = action.terms().symbol();
            if (action.renamesAsset()) {
                ReplicaAsset asset = new ReplicaAsset(action.asset(), renamed.symbol, renamed.base.decimals());
                assets.put(asset.id(), asset);
                instruments.values().stream()
                        .filter(each -> each.base.id() == asset.id())
                        .forEach(each -> each.base = asset);
            }
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        orders.change(event.orderId(), 0);
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        orders.change(event.orderId(), event.remaining());
        ReplicaInstrument instrument = instrument(event.instrumentId());
        settle(TradeSide.of(event));
        account(Accounts.EXCHANGE).add(instrument.quote.id(), event.fee());
        if (event.baseFee() != 0) {
            account(Accounts.EXCHANGE).add(instrument.base.id(), event.baseFee());
        }
        if (ExchangeTrade.isCountedBy(event)) {
            instrument.trade(time, event.price(), event.quantity(), event.value());
        }
    }

    /** Earlier outputs have already changed the balances. */
    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        if (event.side() == Side.SELL) {
            instrument(event.instrumentId()).amend(event);
        }
    }

    @Override
    public void onAllocated(AllocatedDecoder event) {
        settle(TradeSide.of(event));
    }

    private void settle(TradeSide side) {
        ReplicaInstrument instrument = instrument(side.instrument());
        AccountPosition account = account(side.account());
        account.add(instrument.base.id(), side.baseChange(instrument.lotBaseUnits()));
        account.add(instrument.quote.id(), side.quoteChange());
    }

    AccountPosition account(int id) {
        AccountPosition known = accounts.get(id);
        if (known == null) {
            known = new AccountPosition();
            accounts.put(id, known);
        }
        return known;
    }

    private ReplicaInstrument instrument(int id) {
        return known(instruments, id, "instrument");
    }

    private <T> T known(Map<Integer, T> table, int id, String what) {
        T found = table.get(id);
        if (found == null) {
            throw new IllegalStateException("output " + number + " refers to unknown " + what + " " + id);
        }
        return found;
    }

    /** Fills a replica with the current state of the exchange. */
    private final class Seed implements ExchangeStateVisitor {
        @Override
        public void asset(int id, String symbol, int decimals) {
            assets.put(id, new ReplicaAsset(id, symbol, decimals));
        }

        @Override
        public void instrument(ExchangeInstrument of) {
            ReplicaInstrument instrument = new ReplicaInstrument(
                    of.id(), of.symbol(), known(of.base()), known(of.quote()), of.lotBaseUnits(), of.tickQuoteUnits());
            instrument.tickDivisor = of.ticks().divisor();
            instrument.reference(of.marketPrice());
            instruments.put(of.id(), instrument);
        }

        /** Adds every account that ever had a balance, even if it is empty now. */
        @Override
        public void account(ExchangeAccount of) {
            if (of.hadBalance()) {
                Replica.this.account(of.id());
            }
        }

        @Override
        public void balance(int account, int asset, long available, long held) {
            Replica.this.account(account).set(asset, available + held);
        }

        @Override
        public void order(ExchangeOrder of) {
            orders.seed(of);
        }

        private ReplicaAsset known(int id) {
            @Nullable ReplicaAsset found = assets.get(id);
            if (found == null) {
                throw new SnapshotException("the snapshot refers to unknown asset " + id);
            }
            return found;
        }
    }
}
