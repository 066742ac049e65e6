package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.AmendedTrades;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Accounts, orders, events and instruments after output {@link #applied} of the exchange. The model is built from all
 * outputs, or from the state of the exchange and the outputs after it. It stores everything that is open, and a limited
 * number of ended orders and events, of which each account has a share. Not thread-safe.
 *
 * <p>Queries use the <em>full</em> model. Order entry uses a <em>member</em> model, which has the reference data of the
 * whole market, but orders, balances and events only for its {@link #members}, and no positions, books or transfers.
 */
public final class ReadModel implements ExchangeModel {
    private final @Nullable Consumer<AccountEvent> eventListener;
    private final IntConsumer accountListener;
    private final @Nullable TrackedMembers members;
    final TreeMap<Integer, Asset> assets = new TreeMap<>();
    final TreeMap<Integer, ListedInstrument> instruments = new TreeMap<>();
    private final TreeMap<String, ListedInstrument> bySymbol = new TreeMap<>();
    /** Unsorted indexes, which find the instrument of an order without boxing or comparisons. */
    private final Int2ObjectHashMap<ListedInstrument> idIndex = new Int2ObjectHashMap<>();

    private final Map<String, ListedInstrument> symbolIndex = new HashMap<>();
    private final Int2ObjectHashMap<Asset> renamedAssets = new Int2ObjectHashMap<>();
    /** For each base asset, its instruments by number. */
    private final Map<Integer, List<ListedInstrument>> byBase = new HashMap<>();

    private final Set<Integer> quoteAssets = new HashSet<>();
    final Int2ObjectHashMap<Account> accounts = new Int2ObjectHashMap<>();
    final OrderHistory history;
    /** The account for which the current output has an event. Listeners are called once its balances are known too. */
    @Nullable
    Account changed;

    private int eventRow = FairRows.NONE;
    final BalanceChanges balanceChanges = new BalanceChanges();
    final LinkedHashSet<Account> pending = new LinkedHashSet<>();
    final MarketPlan plan = new MarketPlan();
    final ActionDirectory actions = new ActionDirectory(this);
    final BreakerStatus breaker = new BreakerStatus();
    /** By the number of the account or firm. */
    final TreeMap<Integer, FeeSchedule> feeSchedules = new TreeMap<>();

    final Loans loans = new Loans(this);
    final Transfers transfers;
    final FirmDirectory firms;
    final AmendedTrades amended = new AmendedTrades();
    private final OutputDecoder decoder = new OutputDecoder(new OutputApplier(this));
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    int version = DataVersion.OLDEST;

    long applied;
    int highestAccount;
    boolean halted;
    CapacityLimits maxima = CapacityLimits.of(new Capacities());
    /** The id of the output that ended the last trading day. Executions of the present day have a higher one. */
    long dayEnd;

    Timelines timelines = Timelines.NONE;
    /**
     * The history up to this output is unknown, and only the resulting state is known. 0 if the history is complete.
     */
    long since;

    /**
     * How much history is stored.
     *
     * @param orders ended orders, and also transfers that have a final state
     * @param events events of the orders of all accounts, and a quarter as many of their balances
     * @param full false for a member model
     */
    public record Bounds(int orders, int events, boolean full) {
        /** Order entry fetches older events from the full model. */
        private static final int MAX_MEMBER_EVENTS = 65_536;

        /** The bounds of a full model. */
        public Bounds(int orders, int events) {
            this(orders, events, true);
        }

        /** The bounds of the member model that goes with this full one. */
        public Bounds ofMembers() {
            return new Bounds(orders, Math.min(events, MAX_MEMBER_EVENTS), false);
        }
    }

    /** @param listener called with each event after it was applied */
    public ReadModel(Bounds bounds, Consumer<AccountEvent> listener) {
        this(bounds, listener, account -> {});
    }

    private ReadModel(Bounds bounds, @Nullable Consumer<AccountEvent> eventListener, IntConsumer accountListener) {
        this.eventListener = eventListener;
        this.accountListener = accountListener;
        history = new OrderHistory(this, bounds);
        transfers = new Transfers(
                assets,
                this::firstInstrument,
                new FairHistory<>(bounds.orders(), transfer -> holderOf(transfer.account())));
        firms = new FirmDirectory(this, bounds.orders());
        members = bounds.full() ? null : new TrackedMembers(this);
    }

    /** A model that reports only the number of each account with a new event, and so creates no event objects. */
    public static ReadModel notifying(Bounds bounds, IntConsumer listener) {
        return new ReadModel(bounds, null, listener);
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        version = header.wrap(buffer, offset).version();
        if (members != null && members.skips(buffer, offset, length)) {
            applied = decoder.checkHeader(buffer, offset);
            return;
        }
        apply(buffer, offset);
        if (eventListener != null && eventRow != FairRows.NONE) {
            eventListener.accept(history.eventRows.get(eventRow));
        }
        if (changed != null) {
            accountListener.accept(changed.id());
        }
    }

    private void apply(DirectBuffer buffer, int offset) {
        changed = null;
        eventRow = FairRows.NONE;
        decoder.decode(buffer, offset);
        balanceChanges.end();
    }

    /** Applies an output that was skipped while its member was loading. Calls no listener. */
    void applySkipped(DirectBuffer buffer, int offset) {
        long latest = applied;
        applied = Messages.numberOfOutput(buffer, offset) - 1;
        try {
            apply(buffer, offset);
        } finally {
            applied = latest;
        }
    }

    /** Returns false for a member model. */
    public boolean isFull() {
        return members == null;
    }

    /** The members that a member model tracks. */
    public TrackedMembers members() {
        return Objects.requireNonNull(members, "the full model tracks all accounts");
    }

    boolean tracks(int account) {
        return members == null || members.tracks(account);
    }

    @Override
    public void transfer(Snapshot snapshot) {
        transfer(snapshot, () -> {});
    }

    /**
     * Saving blocks the model, and so delays executions. The history, which is most of the model and never changes, is
     * therefore saved after the release.
     */
    @Override
    public void save(Snapshot snapshot, Runnable release) {
        transfer(snapshot, release);
    }

    private void transfer(Snapshot snapshot, Runnable release) {
        List<Account> sorted = transferDirectory(snapshot, true);
        transfers.transfer(snapshot);
        history.transfer(snapshot, sorted, release);
    }

    /** The reference data, such as instruments, firms and account states, from which a member model starts. */
    public byte[] saveReferenceData() {
        ByteSnapshot snapshot = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        snapshot.version("the reference data", version);
        transferDirectory(snapshot, false);
        return snapshot.toByteArray();
    }

    /** Fills an empty member model with the result of {@link #saveReferenceData}. */
    public void loadReferenceData(byte[] saved) {
        ByteSnapshot snapshot = ByteSnapshot.loading(saved, ByteOrder.LITTLE_ENDIAN);
        snapshot.version("the reference data", 0);
        transferDirectory(snapshot, false);
        snapshot.finish();
    }

    /** Returns the accounts that it has saved. */
    private List<Account> transferDirectory(Snapshot snapshot, boolean full) {
        if (snapshot.isLoading()) {
            version = snapshot.versionInUse();
        }
        applied = snapshot.number("applied", applied);
        since = snapshot.number("since", since);
        highestAccount = snapshot.integer("highest account", highestAccount);
        timelines = snapshot.value("timelines", timelines);
        plan.transfer(snapshot);
        halted = snapshot.flag("halted", halted);
        breaker.transfer(snapshot);
        snapshot.values("fee schedules", feeSchedules, int.class, FeeSchedule.class);
        dayEnd = snapshot.number("end of the last day", dayEnd);
        maxima = snapshot.value("capacities", maxima);
        transferListings(snapshot, full);
        List<Account> sorted = sortedAccounts();
        snapshot.objects(
                "accounts",
                sorted,
                int.class,
                Account::id,
                this::accountOf,
                account -> account.transfer(snapshot, full));
        snapshot.storeAsNumber(Account.class, Account::id, id -> accounts.get((int) id));
        snapshot.values("accounts to verify", pending, Account.class, pending::add);
        loans.transfer(snapshot);
        firms.transfer(snapshot);
        if (full) {
            firms.transferAllocations(snapshot);
        }
        amended.transfer(snapshot);
        return sorted;
    }

    private void transferListings(Snapshot snapshot, boolean full) {
        snapshot.values("assets", assets.values(), Asset.class, asset -> assets.put(asset.id(), asset));
        snapshot.storeAsNumber(Asset.class, Asset::id, id -> assets.get((int) id));
        snapshot.objects(
                "instruments",
                instruments.values(),
                ListedInstrument.Listing.class,
                ListedInstrument::listing,
                listing -> {
                    ListedInstrument instrument = listing.instrument();
                    add(instrument);
                    return instrument;
                },
                instrument -> instrument.transfer(snapshot, full));
        snapshot.storeAsNumber(ListedInstrument.class, ListedInstrument::id, id -> instruments.get((int) id));
        actions.transfer(snapshot);
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        new ModelSeed(this, exchangeState).apply();
    }

    @Override
    public long since() {
        return since;
    }

    /** The version of rules and formats that the exchange had at the last applied output. */
    public int version() {
        return version;
    }

    /** The number of the last applied output. */
    public long applied() {
        return applied;
    }

    /** The id of the exchange, and the timelines that lead to this model. */
    public Timelines timelines() {
        return timelines;
    }

    /** The trading hours of the market. */
    public MarketPlan plan() {
        return plan;
    }

    /** Firms and their allocations. */
    public FirmDirectory firms() {
        return firms;
    }

    /** Splits, dividends and changes of symbols. */
    public ActionDirectory actions() {
        return actions;
    }

    /** The trades that were cancelled or corrected. */
    public AmendedTrades amended() {
        return amended;
    }

    /** Deposits and withdrawals. */
    public Transfers transfers() {
        return transfers;
    }

    /** The margin accounts, and what they have borrowed. */
    public Loans loans() {
        return loans;
    }

    public BreakerStatus circuitBreaker() {
        return breaker;
    }

    /** The fee schedule that is set directly on an account or a firm. */
    public Optional<FeeSchedule> feeSchedule(int account) {
        return Optional.ofNullable(feeSchedules.get(account));
    }

    /** Returns true if an operator or the circuit breaker has halted the whole market. */
    public boolean isHalted() {
        return halted;
    }

    /** The capacities of the exchange. After an upgrade from release 0.2.0, they are unknown until they are set. */
    public Optional<CapacityLimits> maxima() {
        return Optional.of(maxima).filter(known -> !known.equals(CapacityLimits.UNKNOWN));
    }

    /** All assets by number. */
    public Collection<Asset> assets() {
        return Collections.unmodifiableCollection(assets.values());
    }

    /** Finds an asset by its current or a former symbol. */
    public Optional<Asset> asset(String symbol) {
        return assets.values().stream()
                .filter(asset -> asset.symbol().equals(symbol))
                .findFirst()
                .or(() -> actions.formerAsset(symbol));
    }

    /** The asset with the given number. */
    public Optional<Asset> asset(int id) {
        return Optional.ofNullable(assets.get(id));
    }

    /** The instrument with the lowest number that trades an asset. Transfers of the asset change its positions. */
    public Optional<ListedInstrument> firstInstrument(Asset base) {
        List<ListedInstrument> all = instrumentsOf(base);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getFirst());
    }

    /** The instruments that trade an asset, by number. */
    public List<ListedInstrument> instrumentsOf(Asset base) {
        return byBase.getOrDefault(base.id(), List.of());
    }

    /** Returns true if an instrument has its prices in the asset with the given number. */
    public boolean isQuoteAsset(int id) {
        return quoteAssets.contains(id);
    }

    /** All instruments by symbol. */
    public Collection<ListedInstrument> instruments() {
        return Collections.unmodifiableCollection(bySymbol.values());
    }

    /** Finds an instrument by its current or a former symbol. */
    public Optional<ListedInstrument> instrument(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol)).or(() -> actions.formerInstrument(symbol));
    }

    /** The instrument with the given number. */
    public Optional<ListedInstrument> instrument(int id) {
        return Optional.ofNullable(instruments.get(id));
    }

    /** The instrument with the given symbol. Fails with {@code unknown-instrument} if there is none. */
    public ListedInstrument listed(String symbol) {
        ListedInstrument current = symbolIndex.get(symbol);
        if (current != null) {
            return current;
        }
        return instrument(symbol)
                .orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_INSTRUMENT, "No instrument has the symbol '" + symbol + "'")
                                .field("symbol"));
    }

    /** As {@link #listed}, and fails with {@code no-decimal-prices} if no API can write the instrument's prices. */
    public ListedInstrument tradable(String symbol) {
        ListedInstrument instrument = listed(symbol);
        if (!instrument.hasDecimalPrices()) {
            throw Problem.of(ErrorCode.NO_DECIMAL_PRICES, "The prices of " + symbol + " are not decimal numbers")
                    .field("symbol");
        }
        return instrument;
    }

    /** The account with the given number. */
    public Optional<Account> account(int id) {
        return Optional.ofNullable(accounts.get(id));
    }

    /** Whether an account exists and has passed its identity check. */
    public boolean isVerified(int id) {
        Account account = accounts.get(id);
        return account != null && account.kyc == Kyc.VERIFIED;
    }

    /** All accounts. */
    public Collection<Account> accounts() {
        return Collections.unmodifiableCollection(accounts.values());
    }

    /** The highest account number below those of firms. */
    public int highestAccount() {
        return highestAccount;
    }

    /** The accounts that wait for verification, oldest request first. */
    public Set<Account> pending() {
        return Collections.unmodifiableSet(pending);
    }

    /** The order with the given number, if it is stored. */
    public Optional<Order> order(long id) {
        return history.order(id);
    }

    /** The open orders of all accounts. They are valid until the model changes. */
    public Collection<Order> openOrders() {
        return Collections.unmodifiableCollection(history.open.values());
    }

    /** The number of stored orders, open or ended. */
    public int orderCount() {
        return history.orderCount();
    }

    /** The number of stored events. */
    public int eventCount() {
        return history.eventCount();
    }

    void add(ListedInstrument instrument) {
        instruments.put(instrument.id(), instrument);
        instrument.breaker = breaker;
        bySymbol.put(instrument.symbol(), instrument);
        idIndex.put(instrument.id(), instrument);
        symbolIndex.put(instrument.symbol(), instrument);
        quoteAssets.add(instrument.quote().id());
        List<ListedInstrument> all = new ArrayList<>(instrumentsOf(instrument.base()));
        all.add(instrument);
        all.sort(Comparator.comparingInt(ListedInstrument::id));
        byBase.put(instrument.base().id(), List.copyOf(all));
        if (all.size() == 1) {
            accounts.forEachInt((id, account) -> account.found(instrument, 0));
        }
    }

    /** Sets a balance whose change has no known cost. */
    void setBalance(Account account, Asset asset, long available, long held) {
        long before = account.balance(asset).total();
        account.balanceOf(asset).set(available, held);
        firstInstrument(asset).ifPresent(instrument -> account.found(instrument, before));
    }

    void rename(ListedInstrument instrument, String symbol, boolean withAsset) {
        bySymbol.remove(instrument.symbol);
        symbolIndex.remove(instrument.symbol);
        instrument.symbol = symbol;
        bySymbol.put(symbol, instrument);
        symbolIndex.put(symbol, instrument);
        if (withAsset) {
            Asset renamed = new Asset(instrument.base.id(), symbol, instrument.base.decimals());
            assets.put(renamed.id(), renamed);
            renamedAssets.put(renamed.id(), renamed);
            instruments.values().stream()
                    .filter(each -> each.base.id() == renamed.id())
                    .forEach(each -> each.base = renamed);
            transfers.rename(renamed);
        }
    }

    /** The asset of an earlier event, with its current symbol. */
    Asset current(Asset asset) {
        return renamedAssets.getOrDefault(asset.id(), asset);
    }

    ListedInstrument instrumentOf(int id) {
        return Objects.requireNonNull(idIndex.get(id), "an output refers to an unknown instrument");
    }

    Account accountOf(int id) {
        Account account = accounts.get(id);
        if (account == null) {
            highestAccount = id < Accounts.FIRST_OF_FIRMS ? Math.max(highestAccount, id) : highestAccount;
            account = new Account(id, this);
            accounts.put(id, account);
            if (members != null) {
                members.onOpened(id);
            }
        }
        return account;
    }

    /** The firm of an account, or the account itself if it has none. */
    public int holderOf(int account) {
        int firm = firms.firmOf(account);
        return firm == 0 ? account : firm;
    }

    Order orderOf(long id) {
        Order order = history.open.get(id);
        if (order == null) {
            throw new IllegalStateException("an output refers to the order " + id + ", which is not open");
        }
        return order;
    }

    void setKyc(Account account, Kyc kyc, long timeMicros) {
        account.kyc = kyc;
        account.kycMicros = timeMicros;
        pending.remove(account);
        if (kyc == Kyc.PENDING && !account.closed) {
            pending.add(account);
        }
    }

    void publish(AccountEvent event) {
        publish(event.order(), history.eventRows.add(event));
    }

    void publish(Order order, int row) {
        assert eventRow == FairRows.NONE : "an output has at most one event of an order";
        changed = accountOf(order.account);
        eventRow = row;
        history.storeEvent(changed, row);
    }

    /** Sorts by number, so that equal models have equal bytes. Uses no iterator, which other readers would share. */
    private List<Account> sortedAccounts() {
        List<Account> sorted = new ArrayList<>(accounts.size());
        accounts.forEachInt((id, account) -> sorted.add(account));
        sorted.sort(Comparator.comparingInt(Account::id));
        return sorted;
    }
}
