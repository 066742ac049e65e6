package dev.bourse.gateway.backoffice.market;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Fields;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Shows an approver the money that a corporate action or a trade amendment would move. The figures come from the read
 * model, and the core decides at execution. Runs on the gateway's context.
 */
public final class ProposalPreview {
    private final ExchangeService exchange;

    public ProposalPreview(ExchangeService exchange) {
        this.exchange = exchange;
    }

    /** The payout of a corporate action request, empty if it names no amount. Throws if its terms are invalid. */
    public Optional<Api.ActionPayout> payout(Fields fields) {
        var body = new Body.NewCorporateAction(fields);
        ListedInstrument instrument = exchange.model().listed(body.symbol().text());
        CorporateAction.Terms terms = new ActionCalls(exchange).terms(body, instrument);
        if (terms.amount() == 0) {
            return Optional.empty();
        }
        boolean split = terms.kind() == ActionKind.SPLIT;
        BigInteger newShares = big(split ? terms.newShares() : 1);
        // Quantities are counted in parts. An old unit has newShares parts, and a new unit has oldShares.
        BigInteger lot = exchange.model().instrumentsOf(instrument.base()).stream()
                .filter(each -> !each.isDelisted())
                .map(each -> big(each.lotBaseUnits()))
                .reduce(big(instrument.lotBaseUnits()), BigInteger::gcd)
                .multiply(big(terms.oldShares()));
        BigInteger divisor = newShares.multiply(big(instrument.lotBaseUnits())).multiply(big(terms.amountScale()));
        UnaryOperator<BigInteger> cash =
                parts -> parts.multiply(big(terms.amount())).divide(divisor);
        List<Account> accounts = exchange.model().accounts().stream()
                .filter(each -> !each.isFirm() && !each.isClosed())
                .toList();
        BigInteger current = BigInteger.ZERO;
        BigInteger all = BigInteger.ZERO;
        for (Account account : accounts) {
            BigInteger parts =
                    big(Math.max(0, account.balance(instrument.base()).total())).multiply(newShares);
            BigInteger paid = split ? parts.mod(big(terms.oldShares())) : parts;
            BigInteger oddLot =
                    split && account.id() != Accounts.EXCHANGE ? parts.mod(lot).subtract(paid) : BigInteger.ZERO;
            current = current.add(cash.apply(paid)).add(cash.apply(oddLot));
            all = all.add(parts);
        }
        BigInteger most = split ? all.min(lot.subtract(BigInteger.ONE).multiply(big(accounts.size()))) : all;
        Asset quote = instrument.quote();
        return Optional.of(new Api.ActionPayout()
                .asset(quote.symbol())
                .current(quote.text(current))
                .maximum(quote.text(cash.apply(most))));
    }

    /** What accounts lack for the correction in a request, or for a bust if it has neither price nor quantity. */
    public List<Api.TradeShortfall> shortfalls(ExchangeTrade trade, Fields fields) {
        var body = new Body.TradeCorrection(fields);
        ListedInstrument instrument =
                exchange.model().instrument(trade.instrument()).orElseThrow();
        ExchangeTrade.Terms now = exchange.model().amended().terms(trade, true);
        long price = instrument.tick().positiveCount(body.price(), now.price());
        long kept = body.price().isPresent() ? now.quantity() : 0;
        long lots = instrument.lot().positiveCount(body.quantity(), kept);
        long exact = Money.multiply(price, lots, instrument.tickQuoteUnits());
        if (now.quantity() == 0 || lots > trade.buyer().terms().quantity() || exact == Money.OVERFLOW) {
            return List.of();
        }
        long value = Math.ceilDiv(exact, instrument.tickDivisor());
        Map<Integer, Long> shares = new TreeMap<>();
        Map<Integer, Long> cash = new TreeMap<>();
        for (boolean buy : List.of(true, false)) {
            ExchangeTrade.Party party = buy ? trade.buyer() : trade.seller();
            ExchangeTrade.Terms before = exchange.model().amended().terms(trade, buy);
            ExchangeTrade.Terms after = trade.corrected(
                    party, price, lots, value, exchange.model().version() >= 4, id -> fees(id, instrument));
            int sign = buy ? 1 : -1;
            owe(
                    shares,
                    party,
                    sign * (before.quantity() - lots) * instrument.lotBaseUnits(),
                    after.baseFee() - before.baseFee());
            owe(cash, party, sign * (value - before.value()), after.fee() - before.fee());
        }
        return Stream.concat(uncovered(shares, instrument.base()), uncovered(cash, instrument.quote()))
                .toList();
    }

    private FeeSchedule fees(int account, ListedInstrument instrument) {
        ReadModel model = exchange.model();
        return model.feeSchedule(account)
                .or(() -> model.account(account).map(Account::firm).flatMap(model::feeSchedule))
                .orElse(instrument.fees());
    }

    private static void owe(Map<Integer, Long> owed, ExchangeTrade.Party party, long amount, long fee) {
        owed.merge(party.account(), amount + fee, Long::sum);
        owed.merge(Accounts.EXCHANGE, -fee, Long::sum);
    }

    private Stream<Api.TradeShortfall> uncovered(Map<Integer, Long> owed, Asset asset) {
        return owed.entrySet().stream().flatMap(debt -> {
            long missing = debt.getValue() - cover(debt.getKey(), asset);
            return missing <= 0
                    ? Stream.empty()
                    : Stream.of(new Api.TradeShortfall()
                            .account(debt.getKey())
                            .asset(asset.symbol())
                            .amount(asset.text(missing)));
        });
    }

    /** An amendment cancels a customer's orders and unsent withdrawals as needed, so they count as available. */
    private long cover(int id, Asset asset) {
        if (id == Accounts.EXCHANGE) {
            return Math.max(0, exchange.model().loans().lendable(asset));
        }
        Account account = exchange.model().account(id).orElseThrow();
        long inOrders = account.openOrders(0).stream()
                .filter(order -> asset.equals(
                        order.side() == Side.BUY
                                ? order.instrument().quote()
                                : order.instrument().base()))
                .mapToLong(Order::held)
                .sum();
        long unsent = exchange.model().transfers().before(id, Long.MAX_VALUE).stream()
                .filter(transfer -> transfer.isOpen() && transfer.state() != TransferState.SENT)
                .map(Transfer::terms)
                .filter(terms ->
                        terms.type() == TransferType.WITHDRAWAL && terms.asset().equals(asset))
                .mapToLong(Transfer.Terms::amount)
                .sum();
        return Math.max(0, account.balance(asset).available()) + inOrders + unsent;
    }

    private static BigInteger big(long number) {
        return BigInteger.valueOf(number);
    }
}
