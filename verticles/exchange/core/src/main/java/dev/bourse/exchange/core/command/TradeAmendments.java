package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.BalanceAdjustments;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.order.ContingentStops;
import dev.bourse.exchange.core.order.ForcedOrders;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.phase.CircuitBreaker;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.PriceGuard;
import dev.bourse.exchange.protocol.AdjustmentCause;
import dev.bourse.exchange.protocol.AmendTradeDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TradeAmendedEncoder;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.state.AmendedTrades;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.ExchangeTrade.Party;
import dev.bourse.exchange.state.ExchangeTrade.Terms;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Cancels and corrects trades. Not thread-safe.
 *
 * <p>To store each trade for two days would cost every order memory and time. So the command contains the trade as it
 * was matched, which the gateway copies from the outputs, and the core stores only what it has amended. Whatever a
 * command claims, it only moves amounts between accounts, and creates none.
 */
public final class TradeAmendments {
    /** The highest value and fee, so that no sum of them wraps. */
    private static final long MAX_AMOUNT = Money.MAX / 8;

    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final BlockTrades blockTrades;
    private final Instruments instruments;
    private final Identity identity;
    private final Fees schedules;
    private final MarginAccounts marginAccounts;
    private final TransferCommands transfers;
    private final ForcedOrders forced;
    private final MarginOutputs marginOutputs;
    private final BalanceAdjustments balanceAdjustments;
    private final Settlement settlement;
    private final ContingentStops stops;
    private final CircuitBreaker breaker;

    private final AmendedTrades amended = new AmendedTrades();
    private final MarketOutputs marketOutputs;

    /** The change to one side of a trade. */
    private record Change(Party party, boolean buy, int account, long previousId, Terms before, Terms after) {
        long lots() {
            return after.quantity() - before.quantity();
        }

        long value() {
            return after.value() - before.value();
        }

        long fee() {
            return after.fee() - before.fee();
        }

        long baseFee() {
            return after.baseFee() - before.baseFee();
        }
    }

    /** An account's gain in an asset, or its loss if the amount is negative. */
    private record Move(int account, int asset, long amount) {}

    /** The last price and the previous day's close. Each is 0 if it does not change. */
    private record Prices(long last, long close) {}

    public TradeAmendments(
            CoreTables tables,
            Fees schedules,
            TransferCommands transfers,
            ForcedOrders forced,
            MarginOutputs marginOutputs,
            BalanceAdjustments balanceAdjustments,
            Settlement settlement,
            ContingentStops stops,
            CircuitBreaker breaker) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.blockTrades = tables.blockTrades;
        this.instruments = tables.instruments;
        this.identity = tables.identity;
        this.marginAccounts = tables.marginAccounts;
        this.schedules = schedules;
        this.transfers = transfers;
        this.forced = forced;
        this.marginOutputs = marginOutputs;
        this.balanceAdjustments = balanceAdjustments;
        this.settlement = settlement;
        this.stops = stops;
        this.breaker = breaker;
        marketOutputs = new MarketOutputs(numbering);
    }

    /** Returns the reason for a rejection, or NULL_VAL. */
    RejectReason amend(AmendTradeDecoder command, CommandSubject subject) {
        subject.set(0, command.instrumentId(), 0);
        if (command.buyLiquidityRaw() > Liquidity.AUCTION.value() || !isText(command.reason())) {
            return RejectReason.MALFORMED;
        }
        CoreInstrument instrument = instruments.find(command.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        ExchangeTrade trade = ExchangeTrade.of(command);
        RejectReason reason = checkTrade(trade, instrument, command, subject);
        if (reason == RejectReason.NULL_VAL) {
            reason = checkTerms(trade, instrument, command.newPrice(), command.newQuantity());
        }
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        Change buyer = change(trade, /* buy= */ true, instrument, command);
        Change seller = change(trade, /* buy= */ false, instrument, command);
        reason = checkSide(buyer, instrument, subject);
        if (reason == RejectReason.NULL_VAL) {
            reason = checkSide(seller, instrument, subject);
        }
        List<Move> moves = moves(buyer, seller, instrument);
        for (int asset : List.of(instrument.baseAssetId, instrument.quoteAssetId)) {
            reason = reason == RejectReason.NULL_VAL ? checkCovered(moves, asset, instrument, subject) : reason;
        }
        if (reason == RejectReason.NULL_VAL) {
            book(moves, instrument, command);
            Prices prices = restorePrices(instrument, trade.match(), command.newPrice());
            apply(buyer, seller.party.account(), prices, command);
            apply(seller, buyer.party.account(), prices, command);
            restoreMark(instrument, trade.match(), command.newPrice());
            try (var _ = numbering.sideEffects()) {
                stops.restateTrailingStops(instrument, trade.match(), buyer.before.price(), command.newPrice());
                breaker.resumeIfRefuted();
            }
        }
        return reason;
    }

    public List<TradeAmendment> list() {
        return amended.list();
    }

    /** Saves or loads the amendments that are remembered. */
    public void transfer(Snapshot snapshot) {
        amended.transfer(snapshot);
    }

    private RejectReason checkTrade(
            ExchangeTrade trade, CoreInstrument instrument, AmendTradeDecoder command, CommandSubject subject) {
        TradeAmendment last = amended.find(trade.match(), true).orElse(null);
        if (trade.match() < 1
                || trade.match() > settlement.lastMatch()
                || !isPossible(trade.buyer(), instrument)
                || !isPossible(trade.seller(), instrument)
                || (last != null
                        && (last.instrument() != instrument.id
                                || last.account() != trade.buyer().account()))) {
            return RejectReason.INVALID_TRADE;
        }
        int revision = last == null ? 0 : last.revision();
        if (last != null
                && last.terms().price() == command.newPrice()
                && last.terms().quantity() == command.newQuantity()
                && command.revision() == revision - 1) {
            return RejectReason.AMENDMENT_REPEATED;
        }
        if (last != null && last.cancels()) {
            return RejectReason.TRADE_CANCELLED;
        }
        if (command.revision() != revision) {
            subject.allowed = revision;
            return RejectReason.TRADE_REVISED;
        }
        return hasRoom(trade.match()) ? instrument.trades.check(trade.match()) : RejectReason.CAPACITY;
    }

    private boolean isPossible(Party party, CoreInstrument instrument) {
        Terms terms = party.terms();
        return exposures.find(party.account(), instrument.holding) != Exposures.NONE
                && !accounts.isFirm(accounts.find(party.account()))
                && terms.price() > 0
                && terms.quantity() > 0
                && isAmount(instrument.baseUnits(terms.quantity()))
                && isAmount(terms.value())
                && isAmount(Math.abs(terms.fee()))
                && terms.baseFee() >= 0
                && terms.baseFee() <= instrument.baseUnits(terms.quantity());
    }

    /** An amendment is kept for as long as its trade can be amended, so that no trade is reversed twice. */
    private boolean hasRoom(long match) {
        return amended.replacedBy(match)
                .map(oldest ->
                        instruments.get(oldest.instrument()).trades.check(oldest.match()) != RejectReason.NULL_VAL)
                .orElse(true);
    }

    private RejectReason checkTerms(ExchangeTrade trade, CoreInstrument instrument, long price, long lots) {
        if (price == 0 && lots == 0) {
            return RejectReason.NULL_VAL;
        }
        Terms now = amended.terms(trade, true);
        if (price < 1
                || lots < 1
                || lots > trade.buyer().terms().quantity()
                || (price == now.price() && lots == now.quantity())) {
            return RejectReason.INVALID_CORRECTION;
        }
        if (price != now.price() && !instrument.book.grid().contains(price)) {
            return RejectReason.OFF_TICK;
        }
        long value = instrument.value(price, lots);
        return isAmount(value)
                        && isAmount(Math.abs(trade.buyer().terms().feeAt(value)))
                        && isAmount(Math.abs(trade.seller().terms().feeAt(value)))
                ? RejectReason.NULL_VAL
                : RejectReason.VALUE_OVERFLOW;
    }

    private Change change(ExchangeTrade trade, boolean buy, CoreInstrument instrument, AmendTradeDecoder command) {
        Party party = buy ? trade.buyer() : trade.seller();
        long value = instrument.value(command.newPrice(), command.newQuantity());
        return new Change(
                party,
                buy,
                accounts.find(party.account()),
                amended.find(trade.match(), buy).map(TradeAmendment::id).orElse(party.execution()),
                amended.terms(trade, buy),
                trade.corrected(
                        party,
                        command.newPrice(),
                        command.newQuantity(),
                        value,
                        numbering.version.since(4),
                        id -> schedules.of(accounts.find(id), instrument)));
    }

    private RejectReason checkSide(Change side, CoreInstrument instrument, CommandSubject subject) {
        subject.set(side.party.account(), instrument.id, 0);
        RejectReason reason = accounts.checkOpen(side.account);
        return reason == RejectReason.NULL_VAL && accounts.isBlock(side.account) && !isUnallocated(side, instrument)
                ? RejectReason.TRADE_ALLOCATED
                : reason;
    }

    /**
     * Returns whether a block account's unallocated sums contain the trade. Removing it must not leave a value or a fee
     * without a quantity.
     */
    private boolean isUnallocated(Change side, CoreInstrument instrument) {
        long key = BlockTrades.key(side.party.account(), instrument.id, side.buy);
        long lots = blockTrades.lots(key) - side.before.quantity();
        long value = blockTrades.value(key) - side.before.value();
        long fee = blockTrades.fee(key) - side.before.fee();
        return lots == 0 ? value == 0 && fee == 0 : lots > 0 && value > 0 && (fee >= 0 || side.before.fee() <= 0);
    }

    private List<Move> moves(Change buyer, Change seller, CoreInstrument instrument) {
        int quote = instrument.quoteAssetId;
        long fees = buyer.fee() + seller.fee();
        int exchange = accounts.find(Accounts.EXCHANGE);
        int base = instrument.baseAssetId;
        List<Move> moves = new ArrayList<>();
        if (buyer.account != seller.account) {
            long shares = buyer.lots() * instrument.lotBaseUnits;
            moves.add(new Move(buyer.account, base, shares - buyer.baseFee()));
            moves.add(new Move(buyer.account, quote, -buyer.value() - buyer.fee()));
            moves.add(new Move(seller.account, base, -shares));
            moves.add(new Move(seller.account, quote, seller.value() - seller.fee()));
        } else {
            moves.add(new Move(buyer.account, quote, -fees));
            if (buyer.baseFee() != 0) {
                moves.add(new Move(buyer.account, base, -buyer.baseFee()));
            }
        }
        moves.add(new Move(exchange, quote, fees));
        if (buyer.baseFee() != 0) {
            moves.add(new Move(exchange, base, buyer.baseFee()));
        }
        return moves;
    }

    /**
     * What an account no longer has, even after its orders and withdrawals have given way, is a shortfall, which only a
     * simulated market lends.
     */
    private RejectReason checkCovered(List<Move> moves, int asset, CoreInstrument instrument, CommandSubject subject) {
        long needed = 0;
        long overdrawn = 0;
        int debtor = Accounts.EXCHANGE;
        for (Move move : moves) {
            if (move.asset == asset) {
                boolean ofExchange = accounts.accountId(move.account) == Accounts.EXCHANGE;
                long loan = ofExchange ? -move.amount : newLoan(move);
                overdrawn = ofExchange ? loan - balances.available(balances.find(move.account, asset)) : overdrawn;
                debtor = loan > 0 && debtor == Accounts.EXCHANGE ? accounts.accountId(move.account) : debtor;
                if (loan > 0 && !ofExchange && identity.isPrefunded()) {
                    return shortfall(debtor, asset, loan, instrument, subject);
                }
                needed += loan;
            }
        }
        long missing = Math.max(overdrawn, needed - Math.max(0, marginAccounts.lendable(asset)));
        return missing <= 0 ? RejectReason.NULL_VAL : shortfall(debtor, asset, missing, instrument, subject);
    }

    private static RejectReason shortfall(
            int debtor, int asset, long missing, CoreInstrument instrument, CommandSubject subject) {
        subject.set(debtor, instrument.id, 0);
        subject.allowed = missing;
        return asset == instrument.baseAssetId ? RejectReason.INSUFFICIENT_SHARES : RejectReason.INSUFFICIENT_FUNDS;
    }

    /** Returns by how much the debt of a customer grows, which is negative if it is repaid. */
    private long newLoan(Move move) {
        long available = balances.available(balances.find(move.account, move.asset));
        long loan = Math.max(0, -available - move.amount) - Math.max(0, -available);
        return loan <= 0
                ? loan
                : Math.max(
                        0, loan - forced.held(move.account, move.asset) - transfers.unsent(move.account, move.asset));
    }

    private void book(List<Move> moves, CoreInstrument instrument, AmendTradeDecoder command) {
        AdjustmentCause cause =
                command.newQuantity() == 0 ? AdjustmentCause.TRADE_CANCELLED : AdjustmentCause.TRADE_CORRECTED;
        for (Move move : moves) {
            if (move.amount < 0 && accounts.accountId(move.account) != Accounts.EXCHANGE) {
                // An account that has borrowed before keeps that loan.
                long needed = Math.min(0, balances.available(balances.find(move.account, move.asset))) - move.amount;
                forced.free(move.account, instrument, move.asset, needed);
                transfers.free(move.account, move.asset, needed);
            }
            balanceAdjustments.adjust(move.account, move.asset, move.amount, cause, instrument, command.matchId());
        }
    }

    /** No stop order triggers, because nothing has traded. A price that an operator has set since then stays. */
    private Prices restorePrices(CoreInstrument instrument, long match, long price) {
        long oldLast = instrument.book.lastPrice();
        long oldClose = instrument.trades.close();
        long oldReference = instrument.trades.reference();
        instrument.trades.amend(match, price);
        long last = instrument.trades.last();
        long close = instrument.trades.close();
        Prices prices = new Prices(last == oldLast ? 0 : last, close == oldClose ? 0 : close);
        PriceGuard guard = instrument.book.guard();
        long market = guard.market();
        long reference = guard.reference();
        if (reference == oldReference && instrument.trades.reference() == 0) {
            instrument.trades.setReferenceToLast();
        }
        if (prices.last != 0) {
            guard.restateLast(last);
        }
        if (reference == oldReference && instrument.trades.reference() != 0) {
            guard.restateReference(instrument.trades.reference());
        }
        // On the first day, the index measures from the price that has also set the reference.
        breaker.restated(
                instrument, oldLast, oldClose == 0 ? reference : oldClose, oldClose == 0 ? guard.reference() : close);
        if (guard.market() != market || guard.reference() != reference) {
            marketOutputs.bandsSet(instrument, reference == OrderBook.NO_PRICE ? 0 : reference);
        }
        return prices;
    }

    private void restoreMark(CoreInstrument instrument, long match, long price) {
        if (identity.isPrefunded()) {
            return;
        }
        instrument.mark.amend(match, price, instrument.marketPrice());
        if (!instrument.trades.isOfToday(match)) {
            long close = instrument.trades.close();
            instrument.mark.amendClose(match, price, close == 0 ? instrument.marketPrice() : close);
        }
        marginOutputs.marked(instrument);
    }

    private void apply(Change side, int counterpartyId, Prices prices, AmendTradeDecoder command) {
        CoreInstrument instrument = instruments.get(command.instrumentId());
        int accountId = side.party.account();
        boolean today = instrument.trades.isOfToday(command.matchId());
        if (today) {
            int exposure = exposures.find(accountId, instrument.holding);
            addTraded(exposure, side.lots());
            addTraded(exposures.ofFirm(exposure), side.lots());
        }
        if (accounts.isBlock(side.account)) {
            blockTrades.add(BlockTrades.key(accountId, instrument.id, side.buy), side.lots(), side.value(), side.fee());
        }
        TradeAmendment amendment = new TradeAmendment(
                identity.nextId(),
                numbering.outputNumber + 1,
                numbering.timestamp,
                side.party.execution(),
                command.matchId(),
                instrument.id,
                accountId,
                side.buy,
                command.revision() + 1,
                side.after,
                command.reason());
        amended.add(amendment);
        settlement.forgetFees(side.party.order());
        numbering.send(write(amendment, side)
                .tradeTime(command.tradeTime())
                .lastPrice(prices.last)
                .closePrice(prices.close)
                .counterpartyId(counterpartyId)
                .sameDay(today ? Flag.YES : Flag.NO));
    }

    private void addTraded(int exposure, long lots) {
        if (exposure != Exposures.NONE) {
            exposures.addTraded(exposure, Math.max(lots, -exposures.traded(exposure)));
        }
    }

    private TradeAmendedEncoder write(TradeAmendment amendment, Change side) {
        return numbering
                .begin()
                .tradeAmended()
                .amendmentId(amendment.id())
                .previousId(side.previousId)
                .executionId(amendment.execution())
                .matchId(amendment.match())
                .orderId(side.party.order())
                .oldPrice(side.before.price())
                .oldQuantity(side.before.quantity())
                .oldValue(side.before.value())
                .oldFee(side.before.fee())
                .oldBaseFee(side.before.baseFee())
                .price(side.after.price())
                .quantity(side.after.quantity())
                .value(side.after.value())
                .fee(side.after.fee())
                .baseFee(side.after.baseFee())
                .accountId(amendment.account())
                .instrumentId(amendment.instrument())
                .revision(amendment.revision())
                .reason(amendment.reason())
                .side(side.buy ? Side.BUY : Side.SELL)
                .liquidity(side.party.liquidity());
    }

    private static boolean isAmount(long amount) {
        return amount >= 0 && amount <= MAX_AMOUNT;
    }

    private static boolean isText(String reason) {
        return !reason.isBlank() && reason.chars().allMatch(character -> character >= ' ' && character <= '~');
    }
}
