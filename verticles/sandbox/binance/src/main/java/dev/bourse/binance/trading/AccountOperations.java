package dev.bourse.binance.trading;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.protocol.HistoryRange;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the queries about an account from what the venue stores. */
public final class AccountOperations {
    private final TradingVenue venue;
    private final OrderDirectory directory;

    public AccountOperations(TradingVenue venue, OrderDirectory directory) {
        this.venue = venue;
        this.directory = directory;
    }

    /** The balances. Fees can differ by symbol, so the account shows the highest. */
    public Action account(BinanceRequest request) {
        boolean omitsZeros = request.parameters().flag("omitZeroBalances", false);
        return read(request, account -> {
            FeeSchedule fees = venue.instruments().stream()
                    .map(instrument -> venue.fees(account, instrument))
                    .max(Comparator.comparingInt(FeeSchedule::highestPpm))
                    .orElse(FeeSchedule.FREE);
            List<JsonObject> balances = venue.assets().stream()
                    .filter(asset -> !omitsZeros || account.balance(asset).total() != 0)
                    .map(asset -> JsonObject.of("asset", asset.symbol())
                            .put("free", decimal(asset, account.balance(asset).available()))
                            .put("locked", decimal(asset, account.balance(asset).held())))
                    .toList();
            return new JsonObject()
                    .put("makerCommission", FeeSchedule.wholeBps(fees.makerPpm()))
                    .put("takerCommission", FeeSchedule.wholeBps(fees.takerPpm()))
                    .put("buyerCommission", 0)
                    .put("sellerCommission", 0)
                    .put("commissionRates", CommissionDocuments.ofAccount(fees))
                    .put("canTrade", request.trader().mayPlace(account))
                    .put("canWithdraw", false)
                    .put("canDeposit", false)
                    .put("brokered", false)
                    .put("requireSelfTradePrevention", true)
                    .put("preventSor", false)
                    .put("updateTime", BinanceNumbers.millis(venue.marketMicros()))
                    .put("accountType", "SPOT")
                    .put("balances", balances)
                    .put("permissions", List.of("SPOT"))
                    .put("uid", account.id());
        });
    }

    /** The fees in one symbol. */
    public Action commission(BinanceRequest request) {
        ListedInstrument instrument = request.instrument(venue);
        return read(request, account -> CommissionDocuments.ofSymbol(instrument, venue.fees(account, instrument)));
    }

    /** The fees in one symbol or in all, in the form of Binance's wallet. */
    public Action tradeFees(BinanceRequest request) {
        Predicate<ListedInstrument> wanted = optionalSymbol(request);
        return read(
                request,
                account -> venue.instruments().stream()
                        .filter(wanted)
                        .map(instrument -> {
                            FeeSchedule fees = venue.fees(account, instrument);
                            return JsonObject.of("symbol", instrument.symbol())
                                    .put("makerCommission", CommissionDocuments.rate(fees.makerPpm()))
                                    .put("takerCommission", CommissionDocuments.rate(fees.takerPpm()));
                        })
                        .toList());
    }

    /** One order. */
    public Action order(BinanceRequest request) {
        ListedInstrument instrument = request.instrument(venue);
        OrderLookup lookup = OrderLookup.ofOrder(request.parameters(), "orderId", "origClientOrderId")
                .in(instrument);
        return () -> existing(request, request.trader().account(), lookup).map(LegDocuments::queried);
    }

    /** One list. */
    public Action list(BinanceRequest request) {
        Account account = request.trader().account();
        OrderLookup lookup = OrderLookup.ofList(request.parameters(), "origClientOrderId");
        return () -> existing(request, account, lookup)
                .map(leg -> LegDocuments.list(directory.legs(account).of(leg.order())));
    }

    /** The open orders in one symbol or in all. */
    public Action openOrders(BinanceRequest request) {
        Predicate<ListedInstrument> wanted = optionalSymbol(request);
        return read(
                request,
                account -> legs(account, account.openOrders(0).stream(), wanted)
                        .filter(OrderLeg::isOpen)
                        .map(LegDocuments::queried)
                        .toList());
    }

    /** The stored orders in a symbol. */
    public Action allOrders(BinanceRequest request) {
        Predicate<ListedInstrument> wanted = symbol(request);
        HistoryRange range = HistoryRange.read(request.parameters(), "orderId");
        return read(
                request,
                account -> range
                        .page(legs(account, account.newestOrders(OrderLegs.MAX_READ), wanted)
                                .filter(leg ->
                                        range.includes(leg.id(), leg.order().createdMicros())))
                        .stream()
                        .map(LegDocuments::queried)
                        .toList());
    }

    public Action openLists(BinanceRequest request) {
        return read(request, account -> lists(account, account.openOrders(0)));
    }

    /** The stored lists. */
    public Action allLists(BinanceRequest request) {
        HistoryRange range = HistoryRange.read(request.parameters(), "fromId");
        return read(
                request,
                account -> lists(
                        account,
                        range.page(account.newestOrders(OrderLegs.MAX_READ)
                                .filter(order -> range.includes(BinanceIds.listId(order), order.createdMicros())))));
    }

    /** The stored trades in a symbol, with the corrections of operators. */
    public Action trades(BinanceRequest request) {
        Predicate<ListedInstrument> wanted = symbol(request);
        long orderId = request.parameters().whole("orderId", -1);
        HistoryRange range = HistoryRange.read(request.parameters(), "fromId");
        return read(request, account -> {
            OrderLegs legs = directory.legs(account);
            Stream<AccountEvent.Executed> fills = account.newestEvents(OrderLegs.MAX_READ).stream()
                    .filter(AccountEvent.Executed.class::isInstance)
                    .map(AccountEvent.Executed.class::cast)
                    .filter(fill -> wanted.test(fill.order().instrument())
                            && range.includes(fill.match(), fill.timeMicros())
                            && (orderId < 0 || legs.executedBy(fill).id() == orderId))
                    .map(venue::corrected)
                    .filter(fill -> fill.quantity() > 0);
            return range.page(fills).stream()
                    .map(fill -> LegDocuments.trade(legs.executedBy(fill), fill))
                    .toList();
        });
    }

    private static Action read(BinanceRequest request, Function<Account, Object> query) {
        return () -> request.trader().read(query);
    }

    private Future<OrderLeg> existing(BinanceRequest request, Account account, OrderLookup lookup) {
        return directory
                .find(request.trader(), account, lookup)
                .map(found -> found.orElseThrow(() -> BinanceError.of(-2013, "Order does not exist.")));
    }

    private Predicate<ListedInstrument> symbol(BinanceRequest request) {
        int id = request.instrument(venue).id();
        return instrument -> instrument.id() == id;
    }

    private Predicate<ListedInstrument> optionalSymbol(BinanceRequest request) {
        return request.parameters().has("symbol") ? symbol(request) : ListedInstrument::hasDecimalPrices;
    }

    private Stream<OrderLeg> legs(Account account, Stream<Order> orders, Predicate<ListedInstrument> wanted) {
        return orders.filter(order -> wanted.test(order.instrument()))
                .map(directory.legs(account)::of)
                .flatMap(List::stream);
    }

    private List<JsonObject> lists(Account account, Collection<Order> orders) {
        return orders.stream()
                .filter(order -> order.placed().isOco())
                .map(directory.legs(account)::of)
                .map(LegDocuments::list)
                .toList();
    }
}
