package dev.bourse.gateway.order;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Step;
import dev.bourse.market.csv.Csv;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import java.math.BigDecimal;
import java.util.List;

/**
 * An instrument to add.
 *
 * @param lotBaseUnits smallest units of the base asset in a lot
 * @param tickQuoteUnits what a lot costs at a price of one tick, in smallest units of the quote asset times the divisor
 * @param tickDivisor 1 unless that cost is a fraction of a unit
 * @param referenceTicks centre of the price band at the start, 0 to use the price of the first trade
 */
public record NewInstrument(
        String symbol,
        Asset base,
        Asset quote,
        FeeSchedule fees,
        FeeAsset feeAsset,
        long lotBaseUnits,
        long tickQuoteUnits,
        int tickDivisor,
        long referenceTicks) {
    private static final List<MatchingPolicy> POLICIES =
            List.of(MatchingPolicy.PRICE_TIME, MatchingPolicy.PRO_RATA, MatchingPolicy.PRICE_SIZE_TIME);

    /** Reads an instrument. The request has tick and lot as decimal numbers. */
    public static NewInstrument of(Body.NewInstrument fields, ReadModel model) {
        String symbol = symbol(fields.symbol());
        Asset base = asset(fields.base(), model);
        Asset quote = asset(fields.quote(), model);
        if (base.id() == quote.id()) {
            throw Problem.of(
                            ErrorCode.INVALID_INSTRUMENT,
                            "The quote asset " + quote.symbol() + " must differ from the base asset")
                    .field("quote");
        }
        long lot = base.step().count(fields.lotSize());
        BigDecimal costOfLot =
                fields.tickSize().decimal().multiply(base.step().size().multiply(BigDecimal.valueOf(lot)));
        BigDecimal fraction = NewTicks.commonStep(costOfLot, quote.step().size());
        BigDecimal units = costOfLot.divide(fraction);
        BigDecimal divisor = quote.step().size().divide(fraction);
        if (lot < 1) {
            throw fields.lotSize().invalid("a number above 0");
        }
        if (units.signum() <= 0
                || units.compareTo(BigDecimal.valueOf(1L << 40)) > 0
                || divisor.compareTo(BigDecimal.valueOf(TickHistory.MAX_DIVISOR)) > 0) {
            throw fields.tickSize()
                    .invalid("a price at which a lot costs a multiple of "
                            + quote.step()
                                    .size()
                                    .divide(BigDecimal.valueOf(TickHistory.MAX_DIVISOR))
                                    .toPlainString() + ", and at most 2^40 times that amount");
        }
        FeeSchedule fees =
                FeeSchedule.of(FeeFields.maker(fields.makerFeeBps(), 0), FeeFields.taker(fields.takerFeeBps(), 0));
        return new NewInstrument(
                symbol,
                base,
                quote,
                fees,
                FeeFields.asset(new Body.Fees(fields), FeeAsset.QUOTE, fees.makerPpm(), lot),
                lot,
                units.longValueExact(),
                divisor.intValueExact(),
                new Step(fields.tickSize().decimal()).positiveCount(fields.referencePrice(), 0));
    }

    /** Reads a matching policy. The default is price-time. */
    public static MatchingPolicy matchingPolicy(Field field) {
        return field.choice(POLICIES, MatchingPolicy.PRICE_TIME);
    }

    /** Reads a symbol: 1 to 16 printable ASCII characters without spaces. */
    public static String symbol(Field field) {
        String symbol = field.text();
        if (symbol.chars().anyMatch(c -> c <= ' ' || c > '~')) {
            throw field.invalid("1 to 16 printable ASCII characters without spaces");
        }
        if (Csv.startsFormula((byte) symbol.charAt(0))) {
            throw Problem.of(
                            ErrorCode.INVALID_SYMBOL,
                            "The symbol '" + symbol + "' cannot begin with " + symbol.charAt(0)
                                    + ", because a spreadsheet would read it as a formula")
                    .field(field.name());
        }
        return symbol;
    }

    /** Reads a new symbol for an instrument. It must be valid in the analysis and in the path of a URL. */
    public static String newSymbol(Field field) {
        String symbol = symbol(field);
        if (!Instrument.isSymbol(symbol) || Instrument.isDerived(symbol) || symbol.matches("\\.+")) {
            throw field.invalid(
                    "a symbol that has no comma, double quote, backslash or leading ^, and is not just dots");
        }
        return symbol;
    }

    /** The asset whose symbol is in a field. */
    public static Asset asset(Field field, ReadModel model) {
        String symbol = field.text();
        return model.asset(symbol)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ASSET, "The asset '" + symbol + "' does not exist")
                        .field(field.name()));
    }
}
