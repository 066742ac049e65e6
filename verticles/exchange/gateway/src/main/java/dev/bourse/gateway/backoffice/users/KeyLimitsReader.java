package dev.bourse.gateway.backoffice.users;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.exchange.account.Money;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;

/** Reads the limits of a new API key, and checks them against the instruments of the exchange. */
final class KeyLimitsReader {

    private KeyLimitsReader() {}

    static KeyLimits read(Body.NewKeyLimits limits, ReadModel model) {
        List<String> symbols = limits.symbols().isPresent() ? limits.symbols().texts() : List.of();
        List<ListedInstrument> named = symbols.stream()
                .map(symbol -> model.instrument(symbol)
                        .orElseThrow(() -> Problem.of(
                                        ErrorCode.UNKNOWN_INSTRUMENT, "No instrument has the symbol '" + symbol + "'")
                                .field("symbols")))
                .toList();
        int collarBps = limits.collarBps().intOr(0);
        if (!limits.maxOrderValue().isPresent() && !limits.maxDayValue().isPresent()) {
            if (limits.asset().isPresent()) {
                throw limits.asset().invalid("omitted unless maxOrderValue or maxDayValue is set");
            }
            return new KeyLimits(symbols, "", BigDecimal.ZERO, BigDecimal.ZERO, collarBps);
        }
        Asset asset = asset(limits, named.isEmpty() ? model.instruments() : named);
        if (!named.stream().allMatch(instrument -> instrument.quote().equals(asset))) {
            throw limits.symbols().invalid("a list of instruments that are priced in " + asset.symbol());
        }
        return new KeyLimits(
                symbols,
                asset.symbol(),
                value(limits.maxOrderValue(), asset),
                value(limits.maxDayValue(), asset),
                collarBps);
    }

    /** The asset can be left out if all instruments are priced in the same one. */
    private static Asset asset(Body.NewKeyLimits limits, Collection<ListedInstrument> instruments) {
        List<Asset> quotes =
                instruments.stream().map(ListedInstrument::quote).distinct().toList();
        String symbol =
                limits.asset().textOr(quotes.size() == 1 ? quotes.getFirst().symbol() : "");
        return quotes.stream()
                .filter(quote -> quote.symbol().equals(symbol))
                .findFirst()
                .orElseThrow(() -> limits.asset()
                        .invalid("one of " + quotes.stream().map(Asset::symbol).toList()));
    }

    private static BigDecimal value(Field field, Asset asset) {
        long units = asset.step().positiveCount(field, 0);
        if (units > Money.MAX) {
            throw field.invalid("at most " + asset.text(Money.MAX));
        }
        return units == 0 ? BigDecimal.ZERO : BigDecimal.valueOf(units, asset.decimals());
    }
}
