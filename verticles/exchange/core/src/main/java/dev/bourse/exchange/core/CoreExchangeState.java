package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.Market;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PackedSymbols;
import dev.bourse.exchange.core.table.Schedule;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.state.AccountRiskLimits;
import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeMarket;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.InstrumentRules;
import dev.bourse.exchange.state.ScheduledTransition;
import dev.bourse.exchange.state.Timelines;

/** The current state of a core. Use it on the core's thread. */
final class CoreExchangeState implements ExchangeState {
    private final CoreState state;

    CoreExchangeState(CoreState state) {
        this.state = state;
    }

    @Override
    public long number() {
        return state.numbering.outputNumber;
    }

    @Override
    public long time() {
        return state.numbering.timestamp;
    }

    @Override
    public Timelines timelines() {
        return state.identity.timelines();
    }

    @Override
    public void visit(ExchangeStateVisitor visitor) {
        visitor.version(state.version.number());
        visitor.market(state.markets.isHalted());
        visitor.capacities(state.capacities);
        if (state.transfers.isFrozen()) {
            visitor.marketFrozen();
        }
        for (int i = 0; i < state.assets.count(); i++) {
            int id = state.assets.assetId(i);
            String symbol = PackedSymbols.text(state.assets.symbolFirst(id), state.assets.symbolLast(id));
            visitor.asset(id, symbol, state.assets.decimals(id));
            visitor.approvalLimit(id, state.assets.approvalLimit(id));
        }
        for (int id = 0; id < state.markets.count(); id++) {
            visitMarket(state.markets.at(id), visitor);
        }
        visitInstruments(visitor);
        state.actions.all().forEach(visitor::action);
        state.fees.visit(visitor);
        visitAccounts(visitor);
        state.firms.visit(visitor);
        visitor.unallocated(state.blockTrades);
        state.allocations.list().forEach(visitor::allocation);
        state.amendments.list().forEach(visitor::amendment);
        state.balances.visit((account, asset, available, held) -> {
            if (available != 0 || held != 0) {
                visitor.balance(account, asset, available, held);
            }
        });
        state.marginAccounts.visit(visitor);
        state.transfers.list().forEach(visitor::transfer);
        for (int i = 0; i < state.instruments.count(); i++) {
            OrderBook book = state.instruments.at(i).book;
            for (int code = 0; code < 2; code++) {
                book.visitOrders(Side.of(code), order -> visitor.order(order(order)));
                book.visitWaiting(Side.of(code), order -> visitor.order(order(order)));
            }
        }
    }

    private void visitAccounts(ExchangeStateVisitor visitor) {
        for (int id = 0; id < state.accounts.ledger().accountEnd(); id++) {
            int account = state.accounts.find(id);
            if (account != Ledger.NONE) {
                visitor.account(account(id, account));
                visitor.limits(limits(id, account, /* ofFirm= */ false));
                if (state.accounts.firm(account) != Ledger.NONE) {
                    visitor.limits(limits(id, account, /* ofFirm= */ true));
                }
                if (state.accounts.isFrozen(account)) {
                    visitor.frozen(id);
                }
            }
        }
    }

    private void visitInstruments(ExchangeStateVisitor visitor) {
        for (CoreInstrument instrument : state.instruments.all()) {
            visitor.instrument(instrument(instrument));
            visitor.rules(rules(instrument));
            visitor.durations(instrument.id, instrument.durations);
            visitor.marginTerms(instrument.id, instrument.marginTerms);
            if (state.marginAccounts.exist()) {
                visitor.markPrice(
                        instrument.id, instrument.marketPrice(), instrument.markPrice(), instrument.closingMark());
            }
        }
        state.breaker.visit(visitor);
    }

    private static void visitMarket(Market market, ExchangeStateVisitor visitor) {
        visitor.market(new ExchangeMarket(market.id, market.calendar, phase(market.phase), market.date));
        Schedule schedule = market.schedule;
        for (int i = 0; i < schedule.size(); i++) {
            visitor.transition(new ScheduledTransition(
                    market.id, schedule.time(i), phase(schedule.phase(i)), schedule.date(i), schedule.endsDay(i)));
        }
    }

    private static Phase phase(dev.bourse.exchange.matching.Phase phase) {
        return Phase.get((short) phase.code());
    }

    private ExchangeInstrument instrument(CoreInstrument of) {
        long last = of.book.lastPrice();
        long market = of.book.guard().market();
        ExchangeInstrument.Builder instrument = new ExchangeInstrument.Builder();
        instrument.id = of.id;
        instrument.symbol = of.symbol();
        instrument.base = of.baseAssetId;
        instrument.quote = of.quoteAssetId;
        instrument.lotBaseUnits = of.lotBaseUnits;
        instrument.tickQuoteUnits = of.tickQuoteUnits;
        instrument.ticks = of.tickHistory;
        instrument.grid = of.book.grid();
        instrument.fees = of.fees;
        instrument.feeAsset = of.feeAsset;
        instrument.matchingPolicy = of.matchingPolicy();
        instrument.phase = phase(of.book.phase());
        instrument.marketPrice = market == OrderBook.NO_PRICE ? 0 : market;
        instrument.lastPrice = last == OrderBook.NO_PRICE ? 0 : last;
        return instrument.build();
    }

    private InstrumentRules rules(CoreInstrument of) {
        long reference = of.book.guard().reference();
        InstrumentRules.Builder rules = new InstrumentRules.Builder();
        rules.instrument = of.id;
        rules.bandBps = of.book.guard().band();
        rules.collarBps = of.book.guard().collar();
        rules.referencePrice = reference == OrderBook.NO_PRICE ? 0 : reference;
        rules.maxOrderQuantity = of.limits.maxOrderQuantity();
        rules.maxOrderValue = of.limits.maxOrderValue();
        rules.maxPosition = of.limits.maxPosition();
        rules.maxDayVolume = of.limits.maxDayVolume();
        rules.bounds = of.bounds();
        rules.delisted = of.delisted;
        return rules.build();
    }

    private AccountRiskLimits limits(int id, int account, boolean ofFirm) {
        AccountLimits limits = state.accountLimits;
        int set = AccountLimits.setOf(account, ofFirm);
        return new AccountRiskLimits(
                id,
                ofFirm,
                limits.openOrdersIn(set),
                limits.ordersPerSecondIn(set),
                limits.in(set, AccountLimits.ORDER_QUANTITY),
                limits.in(set, AccountLimits.ORDER_VALUE),
                limits.in(set, AccountLimits.POSITION),
                limits.in(set, AccountLimits.DAY_VOLUME));
    }

    private ExchangeAccount account(int id, int account) {
        return new ExchangeAccount(
                id,
                state.accounts.kyc(account),
                state.accounts.kycChange(account),
                state.accounts.isKilled(account),
                !state.accounts.isOpen(account),
                state.accounts.hadBalance(account));
    }

    private ExchangeOrder order(OrderImage image) {
        int number = image.user;
        OrderRecords orders = state.orders;

        NewOrder.Builder terms = NewOrder.of(orders.instrumentId(number))
                .clientOrderId(orders.clientOrderIdText(number))
                .side(
                        orders.isBuy(number)
                                ? dev.bourse.exchange.protocol.Side.BUY
                                : dev.bourse.exchange.protocol.Side.SELL)
                .type(type(image))
                .timeInForce(timeInForce(number, image))
                .price(orders.price(number))
                .quantity(image.filled + image.displayed + image.hidden)
                .set(OrderField.STOP_PRICE, image.paused ? 0 : image.stopPrice)
                .set(OrderField.DISPLAY_QUANTITY, image.displayQuantity)
                .set(OrderField.POST_ONLY, image.postOnly ? 1 : 0);
        if (orders.hasFlag(number, OrderRecords.EXPIRES)) {
            terms.set(OrderField.EXPIRE_TIME, state.expiries.timeOf(number));
        }
        if (image.selfTradePrevention != SelfTradePrevention.NONE) {
            terms.set(OrderField.SELF_TRADE_PREVENTION, image.selfTradePrevention.code());
        }
        if (orders.hasOptions(number)) {
            terms.options(state.contingent.get(number).options);
        }
        long displayed = image.paused || image.parked ? 0 : image.displayed;
        CoreInstrument instrument = state.instruments.get(orders.instrumentId(number));
        return new ExchangeOrder(
                orders.orderId(number),
                orders.accountId(number),
                terms.build(),
                displayed,
                image.remaining() - displayed,
                orders.held(number),
                orders.isBuy(number) && orders.price(number) == 0
                        ? state.money.highestPriceAtMarket(instrument, number, image.remaining())
                        : 0,
                state.contingent.isReportedSuspended(number));
    }

    private static OrderType type(OrderImage image) {
        OrderType type = OrderType.get((short) image.type.code());
        return !image.paused ? type : type == OrderType.STOP ? OrderType.MARKET : OrderType.LIMIT;
    }

    /**
     * Returns the time in force of the order's command. GTD orders are GTC in the book, because the core expires them.
     */
    private TimeInForce timeInForce(int number, OrderImage image) {
        if (state.orders.hasFlag(number, OrderRecords.EXPIRES)) {
            return TimeInForce.GTD;
        }
        if (state.orders.hasFlag(number, OrderRecords.IOC_STOP)) {
            return TimeInForce.IOC;
        }
        return state.orders.hasFlag(number, OrderRecords.DAY)
                ? TimeInForce.DAY
                : TimeInForce.get((short) image.timeInForce.code());
    }
}
