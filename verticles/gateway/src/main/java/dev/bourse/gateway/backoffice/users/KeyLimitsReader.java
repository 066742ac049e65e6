package dev.bourse.gateway.backoffice.users;

import dev.bourse.exchange.account.Money;
import dev.bourse.gateway.access.KeyLimits;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;

/** Reads the limits of a new API key, and checks them against the instruments of the exchange. */
final class KeyLimitsReader {
    private static final int MAX_SYMBOLS = 100;

    private KeyLimitsReader() {}

    static KeyLimits read(Fields limits, ReadModel model) {
        List<String> symbols = limits.has("symbols") ? limits.texts("symbols", MAX_SYMBOLS) : List.of();
        List<ListedInstrument> named = symbols.stream()
                .map(symbol -> model.instrument(symbol)
                        .orElseThrow(() -> Problem.of(
                                        ErrorCode.UNKNOWN_INSTRUMENT, "No instrument has the symbol '" + symbol + "'")
                                .field("symbols")))
                .toList();
        int collarBps = (int) limits.whole("collarBps", 1, Money.FULL_BPS, 0);
        if (!limits.has("maxOrderValue") && !limits.has("maxDayValue")) {
            if (limits.has("asset")) {
                throw limits.invalid("asset", "absent without maxOrderValue or maxDayValue");
            }
            return new KeyLimits(symbols, "", BigDecimal.ZERO, BigDecimal.ZERO, collarBps);
        }
        Asset asset = asset(limits, named.isEmpty() ? model.instruments() : named);
        if (!named.stream().allMatch(instrument -> instrument.quote().equals(asset))) {
            throw limits.invalid("symbols", "a list of instruments that are priced in " + asset.symbol());
        }
        return new KeyLimits(
                symbols,
                asset.symbol(),
                value(limits, "maxOrderValue", asset),
                value(limits, "maxDayValue", asset),
                collarBps);
    }

    /** The asset can be left out if all instruments are priced in the same one. */
    private static Asset asset(Fields limits, Collection<ListedInstrument> instruments) {
        List<Asset> quotes =
                instruments.stream().map(ListedInstrument::quote).distinct().toList();
        String symbol =
                limits.text("asset", 16, quotes.size() == 1 ? quotes.getFirst().symbol() : "");
        return quotes.stream()
                .filter(quote -> quote.symbol().equals(symbol))
                .findFirst()
                .orElseThrow(() -> limits.invalid(
                        "asset", "one of " + quotes.stream().map(Asset::symbol).toList()));
    }

    private static BigDecimal value(Fields limits, String name, Asset asset) {
        long units = limits.steps(name, asset.step());
        if (units > Money.MAX) {
            throw limits.invalid(name, "at most " + asset.text(Money.MAX));
        }
        return units == 0 ? BigDecimal.ZERO : BigDecimal.valueOf(units, asset.decimals());
    }
}
