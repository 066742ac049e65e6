package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.Interventions;
import dev.bourse.sandbox.market.ManualTrader;
import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;

/** An account and an instrument, for the faults that set up what a program finds at its start. */
final class AccountPast {
    static final String REMEDY = "Read balances and open orders at startup, and identify your own orders by client"
            + " order ID. Check each order against the balance and the instrument's filters.";

    final DrivenMarket market;
    final FlowInstrument listed;
    final int instrument;
    final PricedInstrument terms;
    final ManualTrader person;
    private final Interventions interventions;
    private final int account;
    private final Fault fault;
    private final String path;

    /** Throws a {@link Problem} if the fault's symbol or quantity does not suit the market. */
    AccountPast(DrivenMarket market, int account, Fault fault, String path) {
        this.market = market;
        this.account = account;
        this.fault = fault;
        this.path = path;
        interventions = new Interventions(market);
        market.listIfBrokers(fault.symbol());
        listed = market.instruments().stream()
                .filter(each -> each.symbol().equals(fault.symbol()))
                .findFirst()
                .orElseThrow(() -> invalid("symbol", "an instrument of this market", fault.symbol()));
        instrument = market.instrument(fault.symbol());
        terms = market.view().priced(instrument);
        person = new ManualTrader(market, account, instrument);
        checkQuantity();
    }

    /** The script fields for this quantity of the program's instrument. */
    static Map<String, Object> fields(ProgramProfile program, BigDecimal quantity) {
        return Map.of(
                "symbol",
                program.symbol(),
                "quantity",
                quantity.stripTrailingZeros().toPlainString());
    }

    void requireTrading() {
        if (market.phase(instrument) != Phase.CONTINUOUS) {
            throw invalid("symbol", "an instrument that is trading now", fault.symbol());
        }
    }

    private void checkQuantity() {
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

    void setAvailable(int asset, long units) {
        interventions.setAvailable(account, asset, units);
    }

    /** The past has had funds of its own, so afterwards the program has as much available as before. */
    void funded(int asset, long units, Runnable order) {
        long before = market.view().available(account, asset);
        interventions.setAvailable(account, asset, before + units);
        try {
            order.run();
        } finally {
            interventions.setAvailable(account, asset, before);
        }
    }

    /** Pays for an order with any fee. */
    long amply(long price, long lots) {
        return 2 * (person.lotValue(price).multiply(BigDecimal.valueOf(lots)).longValue() + 1);
    }

    long lots(long price) {
        long asked = fault.quantity().divide(listed.lot(), 0, RoundingMode.DOWN).longValue();
        return Math.max(asked, person.minLots(price));
    }

    long price() {
        return interventions.price(instrument);
    }

    private Problem invalid(String field, String allowed, String value) {
        return Problem.of(
                        ErrorCode.INVALID_FIELD, "%s.%s must be %s, but is '%s'".formatted(path, field, allowed, value))
                .field(path + "." + field);
    }
}
