package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The account has open orders that the client has not placed. */
public final class ForeignOrdersFault extends InjectedFault {
    private static final BigDecimal FOREIGN_BID = new BigDecimal("0.8");
    private static final BigDecimal FOREIGN_OFFER = new BigDecimal("1.2");

    public ForeignOrdersFault() {
        super(fault("foreign-orders")
                .on(FaultTrigger.START)
                .field("symbol", "ETHUSDT")
                .field("quantity", "1")
                .searchedWith(program -> AccountPast.fields(program, program.quantity()))
                .traits(FaultTrait.DEPRIVING_AT_BROKER, FaultTrait.ON_ORDERS, FaultTrait.ADDS_ORDERS)
                .phrase(_ -> "the account started with open orders that were not yours")
                .remedy(_ -> AccountPast.REMEDY));
    }

    @Override
    protected BooleanSupplier prepareAccount(Fault fault, DrivenMarket market, int account, String path) {
        AccountPast past = new AccountPast(market, account, fault, path);
        past.requireTrading();
        return () -> leaveOrders(past);
    }

    private static boolean leaveOrders(AccountPast past) {
        past.market.activate(past.instrument);
        TickTable grid = past.market.view().book(past.instrument).grid();
        BigDecimal last = past.listed.price(past.price());
        BigDecimal lowest = Stream.concat(
                        filters(past, "multiplierDown", "bidMultiplierDown").map(last::multiply),
                        filters(past, "minPrice"))
                .reduce(last.multiply(FOREIGN_BID), BigDecimal::max);
        BigDecimal highest = Stream.concat(
                        filters(past, "multiplierUp", "askMultiplierUp").map(last::multiply), filters(past, "maxPrice"))
                .reduce(last.multiply(FOREIGN_OFFER), BigDecimal::min);
        long bid =
                grid.ceil(lowest.divide(past.listed.tick(), 0, RoundingMode.UP).longValue());
        long offer = grid.floor(
                highest.divide(past.listed.tick(), 0, RoundingMode.DOWN).longValue());
        past.funded(
                past.terms.quoteAssetId(),
                past.amply(bid, past.lots(bid)),
                () -> past.person.place(/* buys= */ true, bid, past.lots(bid), TimeInForce.GTC));
        if (offer > bid && past.person.availableLots() >= past.lots(offer)) {
            past.funded(
                    past.terms.baseAssetId(),
                    0,
                    () -> past.person.place(/* buys= */ false, offer, past.lots(offer), TimeInForce.GTC));
        }
        return true;
    }

    /** The values of these fields in the instrument's filters. A filter with 0 sets no limit. */
    private static Stream<BigDecimal> filters(AccountPast past, String... fields) {
        return past.market.blueprint().filters().getOrDefault(past.listed.symbol(), Map.of()).values().stream()
                .flatMap(filter -> Stream.of(fields).map(field -> new BigDecimal(filter.getString(field, "0"))))
                .filter(value -> value.signum() > 0);
    }
}
