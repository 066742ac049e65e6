package dev.bourse.gateway.model;

import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.state.AccountRiskLimits;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeCredit;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeMarket;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.ExchangeTransfer;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.exchange.state.InstrumentRules;
import dev.bourse.exchange.state.ScheduledTransition;
import dev.bourse.exchange.state.TradeAmendment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Initializes a model with the state of the exchange. Balances, open orders and open quantities are exact. Earlier
 * history is not known, see {@link Account#since}.
 */
final class ModelSeed implements ExchangeStateVisitor {
    private final ReadModel model;
    private final ExchangeState exchangeState;
    private final List<Order> orders = new ArrayList<>();

    ModelSeed(ReadModel model, ExchangeState exchangeState) {
        this.model = model;
        this.exchangeState = exchangeState;
    }

    void apply() {
        exchangeState.visit(this);
        // The books deliver orders by price. Sort them by id, because inserting an id out of order shifts all later ids
        // of the account.
        orders.sort(Comparator.comparingLong(Order::id));
        orders.forEach(model.history::add);
        model.loans.count();
        model.applied = exchangeState.number();
        model.since = exchangeState.number();
        model.timelines = exchangeState.timelines();
    }

    @Override
    public void version(int version) {
        model.version = version;
    }

    @Override
    public void market(boolean halted) {
        model.halted = halted;
    }

    @Override
    public void capacities(Capacities capacities) {
        model.maxima = CapacityLimits.of(capacities);
    }

    @Override
    public void durations(int instrument, AuctionDurations durations) {
        Objects.requireNonNull(model.instruments.get(instrument)).durations = durations;
    }

    @Override
    public void circuitBreaker(BreakerRules rules, IndexState index) {
        model.breaker.rules = rules;
        model.breaker.index = index;
    }

    @Override
    public void indexMember(int instrument, int weight) {
        model.breaker.setWeight(instrument, weight);
    }

    @Override
    public void feeSchedule(int account, FeeSchedule schedule) {
        model.feeSchedules.put(account, schedule);
    }

    @Override
    public void marketFrozen() {
        model.transfers.setMarketFrozen(true);
    }

    @Override
    public void frozen(int account) {
        model.accountOf(account).frozen = true;
    }

    @Override
    public void rules(InstrumentRules state) {
        ListedInstrument instrument = Objects.requireNonNull(model.instruments.get(state.instrument()));
        instrument.delisted = state.delisted();
        instrument.bounds = state.bounds();
        instrument.rules = new Rules(
                state.collarBps(),
                state.bandBps(),
                state.referencePrice(),
                state.maxOrderQuantity(),
                state.maxOrderValue(),
                state.maxPosition(),
                state.maxDayVolume());
    }

    @Override
    public void limits(AccountRiskLimits state) {
        Limits limits = new Limits(
                state.maxOpenOrders(),
                state.maxOrdersPerSecond(),
                state.maxOrderQuantity(),
                state.maxOrderValue(),
                state.maxPosition(),
                state.maxDayVolume());
        model.accountOf(state.account()).setLimits(state.ofFirm(), limits);
    }

    @Override
    public void asset(int id, String symbol, int decimals) {
        model.assets.put(id, new Asset(id, symbol, decimals));
    }

    @Override
    public void credit(int account, ExchangeCredit credit) {
        model.loans.credits.put(account, credit);
    }

    @Override
    public void marginTerms(int instrument, MarginTerms terms) {
        Objects.requireNonNull(model.instruments.get(instrument)).marginTerms = terms;
    }

    @Override
    public void markPrice(int instrument, long market, long mark, long close) {
        Objects.requireNonNull(model.instruments.get(instrument)).mark(market, mark, close);
    }

    @Override
    public void approvalLimit(int asset, long amount) {
        model.transfers.setApprovalLimit(asset, amount);
    }

    @Override
    public void transfer(ExchangeTransfer transfer) {
        model.transfers.seed(transfer);
    }

    @Override
    public void market(ExchangeMarket market) {
        model.plan.seed(market);
    }

    @Override
    public void transition(ScheduledTransition transition) {
        model.plan.seed(transition);
    }

    @Override
    public void instrument(ExchangeInstrument state) {
        ListedInstrument added = new ListedInstrument(
                state.id(),
                state.symbol(),
                asset(state.base()),
                asset(state.quote()),
                state.lotBaseUnits(),
                state.tickQuoteUnits());
        added.fees = state.fees();
        added.feeAsset = state.feeAsset();
        added.matchingPolicy = state.matchingPolicy();
        added.setTicks(state.ticks(), state.grid());
        added.phase = state.phase();
        added.traded(state.lastPrice());
        model.add(added);
    }

    @Override
    public void action(CorporateAction action) {
        model.actions.store(action);
    }

    @Override
    public void account(ExchangeAccount state) {
        Account account = model.accountOf(state.id());
        account.killed = state.killed();
        account.kycChange = state.kycChange();
        account.closed = state.closed();
        account.forgotten = exchangeState.number();
        account.since = exchangeState.number();
        if (state.kyc() != Kyc.NONE) {
            model.setKyc(account, state.kyc(), exchangeState.time());
        }
    }

    @Override
    public void firm(int id, String name, int maxAccounts) {
        model.firms.set(id, name, maxAccounts);
    }

    @Override
    public void firmAccount(int account, int firm, String name, boolean block) {
        model.firms.join(account, firm, name, block);
    }

    @Override
    public void unallocated(BlockTrades trades) {
        model.firms.unallocated.addAll(trades);
    }

    @Override
    public void allocation(Allocation allocation) {
        model.firms.store(allocation);
    }

    @Override
    public void amendment(TradeAmendment amendment) {
        model.amended.add(amendment);
    }

    @Override
    public void balance(int account, int asset, long available, long held) {
        if (model.isFull()) {
            model.setBalance(model.accountOf(account), asset(asset), available, held);
        }
    }

    @Override
    public void order(ExchangeOrder state) {
        if (!model.isFull()) {
            return;
        }
        ListedInstrument instrument = Objects.requireNonNull(model.instruments.get(state.instrument()));
        Order order = new Order(state.id(), state.account(), instrument, exchangeState.time(), state.terms());
        order.complete = false;
        order.remaining = state.remaining();
        order.filled = state.filled();
        order.held = state.held();
        order.suspended = state.suspended();
        order.tradedBefore = state.filled() != 0;
        orders.add(order);
        if (!state.waits()) {
            instrument.book().add(state.id(), order.isBuy(), state.price(), state.displayed(), state.hidden());
        }
        model.accountOf(state.account()).positionOf(instrument).open(order.isBuy(), state.remaining());
    }

    private Asset asset(int id) {
        return Objects.requireNonNull(model.assets.get(id), "the state refers to an unknown asset");
    }
}
