package dev.bourse.sandbox.market;

import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.TimeJump;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/** What a fault lets happen to an instrument while the market is closed. */
record NightEvents(DrivenMarket market, Fault fault, String symbol) {

    /** Schedules a corporate action for the date on which the market opens again. False if it is refused. */
    boolean schedule(TimeJump jump) {
        if (fault.kind() != FaultKind.OVERNIGHT_SPLIT && fault.kind() != FaultKind.DIVIDEND) {
            return fault.kind() != FaultKind.OPENING_GAP || market.view().instrumentId(symbol) >= 0;
        }
        int instrument = market.instrument(symbol);
        LocalDate exDate = market.blueprint().calendar().dateOf(Instant.EPOCH.plus(jump.after(), ChronoUnit.MICROS));
        CorporateAction.Terms terms = fault.kind() == FaultKind.DIVIDEND
                ? CorporateAction.Terms.dividend(dividend(instrument))
                : CorporateAction.Terms.split(2, 1);
        int command = market.writer().scheduleAction(0, instrument, Math.toIntExact(exDate.toEpochDay()), terms);
        return CommandOutcome.of(market.send(command), 0).rejection().isEmpty();
    }

    /** That of a lot, as the core counts it. */
    private long dividend(int instrument) {
        PricedInstrument priced = market.view().priced(instrument);
        return BigDecimal.valueOf(priced.marketPrice())
                .multiply(BigDecimal.valueOf(priced.tickQuoteUnits() * fault.percent()))
                .multiply(BigDecimal.valueOf(CorporateAction.DIVIDEND_SCALE))
                .divide(BigDecimal.valueOf(100L * priced.tickDivisor()), 0, RoundingMode.UP)
                .longValue();
    }

    /** Only the crowd learns the new value, so that the opening auction is the first to show it. */
    void afterClose() {
        if (fault.kind() == FaultKind.OPENING_GAP) {
            int instrument = market.instrument(symbol);
            market.activate(instrument);
            market.shock(instrument, BigDecimal.valueOf(fault.percent()));
        }
    }
}
