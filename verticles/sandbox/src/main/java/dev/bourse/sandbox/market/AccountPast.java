package dev.bourse.sandbox.market;

import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One fault that gives an account a past: a position, dust, open orders or little money. */
final class AccountPast {
    private static final BigDecimal FOREIGN_BID = new BigDecimal("0.8");
    private static final BigDecimal FOREIGN_OFFER = new BigDecimal("1.2");
    /** Little money still pays for the spread and the fee. */
    private static final BigDecimal WITH_COSTS = new BigDecimal("1.01");
    /** The part of a lot that dust has, cut to the decimals of the asset. */
    private static final double ODD_PART = 0.7391;

    private final DrivenMarket market;
    private final Interventions interventions;
    private final int account;
    private final Fault fault;
    private final String path;
    private final FlowInstrument listed;
    private final int instrument;
    private final PricedInstrument terms;
    private final ManualTrader person;

    private AccountPast(DrivenMarket market, int account, Fault fault, String path) {
        this.market = market;
        this.account = account;
        this.fault = fault;
        this.path = path;
        interventions = new Interventions(market);
        listed = market.blueprint().instruments().stream()
                .filter(each -> each.symbol().equals(fault.symbol()))
                .findFirst()
                .orElseThrow(() -> invalid("symbol", "an instrument of this market", fault.symbol()));
        instrument = market.instrument(fault.symbol());
        terms = market.view().priced(instrument);
        person = new ManualTrader(market, account, instrument);
    }

    /** Checks all such faults of a script before it applies the first. Returns those that have had an effect. */
    static List<Fault> give(DrivenMarket market, int account, List<Fault> script) {
        List<AccountPast> pasts = IntStream.range(0, script.size())
                .filter(index -> script.get(index).on() == FaultTrigger.START)
                .mapToObj(index -> new AccountPast(market, account, script.get(index), "script[" + index + "]"))
                .toList();
        pasts.forEach(AccountPast::check);
        List<Fault> applied = new ArrayList<>();
        for (AccountPast past : pasts) {
            if (past.apply()) {
                applied.add(past.fault);
            }
        }
        return applied;
    }

    private void check() {
        boolean needsOrders = fault.kind() == FaultKind.OLD_POSITION || fault.kind() == FaultKind.FOREIGN_ORDERS;
        if (needsOrders && market.phase(instrument) != Phase.CONTINUOUS) {
            throw invalid("symbol", "an instrument that is trading now", fault.symbol());
        }
        BigDecimal maxLots = BigDecimal.valueOf(Interventions.MAX_BALANCE / 2)
                .divide(person.lotValue(price()), 0, RoundingMode.DOWN)
                .min(BigDecimal.valueOf(person.maxLots()));
        BigDecimal max = listed.quantity(maxLots.longValue());
        if (fault.quantity().compareTo(max) > 0) {
            throw invalid(
                    "quantity",
                    "at most " + max.stripTrailingZeros().toPlainString(),
                    fault.quantity().toPlainString());
        }
    }

    private boolean apply() {
        switch (fault.kind()) {
            case OLD_POSITION -> buy();
            case FOREIGN_ORDERS -> leaveOrders();
            case LITTLE_MONEY -> leaveLittleMoney();
            case DUST -> {
                return leaveDust();
            }
            default -> throw new IllegalArgumentException(fault.kind() + " is no past");
        }
        return true;
    }

    private void buy() {
        long price = person.makeRoom(/* buys= */ true);
        long lots = lots(price);
        funded(terms.quoteAssetId(), amply(price, lots), () -> person.tradeWithHouse(/* buys= */ true, price, lots));
    }

    private void leaveOrders() {
        market.activate(instrument);
        TickTable grid = market.view().book(instrument).grid();
        BigDecimal last = listed.price(price());
        BigDecimal lowest = Stream.concat(
                        filters("multiplierDown", "bidMultiplierDown").map(last::multiply), filters("minPrice"))
                .reduce(last.multiply(FOREIGN_BID), BigDecimal::max);
        BigDecimal highest = Stream.concat(
                        filters("multiplierUp", "askMultiplierUp").map(last::multiply), filters("maxPrice"))
                .reduce(last.multiply(FOREIGN_OFFER), BigDecimal::min);
        long bid = grid.ceil(lowest.divide(listed.tick(), 0, RoundingMode.UP).longValue());
        long offer =
                grid.floor(highest.divide(listed.tick(), 0, RoundingMode.DOWN).longValue());
        funded(
                terms.quoteAssetId(),
                amply(bid, lots(bid)),
                () -> person.place(/* buys= */ true, bid, lots(bid), TimeInForce.GTC));
        if (offer > bid && person.availableLots() >= lots(offer)) {
            funded(terms.baseAssetId(), 0, () -> person.place(/* buys= */ false, offer, lots(offer), TimeInForce.GTC));
        }
    }

    /** The values of these fields in the instrument's filters. A filter with 0 sets no limit. */
    private Stream<BigDecimal> filters(String... fields) {
        return market.blueprint().filters().getOrDefault(listed.symbol(), Map.of()).values().stream()
                .flatMap(filter -> Stream.of(fields).map(field -> new BigDecimal(filter.getString(field, "0"))))
                .filter(value -> value.signum() > 0);
    }

    /** False if every quantity of the asset can be sold, as with whole shares that have no minimum value. */
    private boolean leaveDust() {
        long units = person.minLots(price()) / 2 * terms.lotBaseUnits() + (long) (terms.lotBaseUnits() * ODD_PART);
        if (units > 0) {
            interventions.setAvailable(account, terms.baseAssetId(), units);
        }
        return units > 0;
    }

    private void leaveLittleMoney() {
        BigDecimal lots = fault.quantity().divide(listed.lot(), MathContext.DECIMAL128);
        long units =
                person.lotValue(price()).multiply(lots).multiply(WITH_COSTS).longValue();
        interventions.setAvailable(account, terms.quoteAssetId(), units);
        if (market.view().portfolio(account).isPresent()) {
            market.send(market.writer().setCreditLimit(0, account, terms.quoteAssetId(), 0));
        }
    }

    /** The past has had funds of its own, so afterwards the program has as much available as before. */
    private void funded(int asset, long units, Runnable order) {
        long before = market.view().available(account, asset);
        interventions.setAvailable(account, asset, before + units);
        try {
            order.run();
        } finally {
            interventions.setAvailable(account, asset, before);
        }
    }

    /** Pays for an order with any fee. */
    private long amply(long price, long lots) {
        return 2 * (person.lotValue(price).multiply(BigDecimal.valueOf(lots)).longValue() + 1);
    }

    private long lots(long price) {
        long asked = fault.quantity().divide(listed.lot(), 0, RoundingMode.DOWN).longValue();
        return Math.max(asked, person.minLots(price));
    }

    private long price() {
        return interventions.price(instrument);
    }

    private Problem invalid(String field, String allowed, String value) {
        return Problem.of(
                        ErrorCode.INVALID_FIELD, "%s.%s must be %s, but is '%s'".formatted(path, field, allowed, value))
                .field(path + "." + field);
    }
}
