package dev.bourse.cli.backtest;

import dev.bourse.backtest.BacktestTerms;
import dev.bourse.backtest.ContractTerms;
import dev.bourse.market.calendar.TradingCalendar;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code backtest} for credit, contracts, currencies, the benchmark and the period. */
final class AccountOptions {
    /** Exchanges ask for about a tenth of a future's value as margin. */
    private static final BigDecimal LEVERAGE_OF_FUTURES = BigDecimal.TEN;

    private static final BigDecimal MAX_NUMBER = BigDecimal.TEN.pow(12);
    private static final String NUMBER = "\\d{1,13}(\\.\\d{1,12})?|\\.\\d{1,12}";
    private static final int MAX_DESCRIBED = 8;

    @Option(
            names = "--leverage",
            paramLabel = "N",
            description = "Maximum position value as a multiple of equity (default: 1, or 10 for futures).")
    private @Nullable String leverage;

    @Option(
            names = "--multiplier",
            paramLabel = "N",
            description = "Contract multiplier, the value of one point (default: 1, or the standard multiplier"
                    + " for well-known futures).")
    private @Nullable String multiplier;

    @Option(
            names = "--instruments",
            paramLabel = "FILE",
            description = "CSV file with the columns symbol, multiplier, currency, leverage, lot and expiry.")
    private @Nullable Path instruments;

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            description = "Account currency (default: the instruments' currency).")
    private @Nullable String currency;

    @Option(
            names = "--rate",
            split = ",",
            paramLabel = "CODE=RATE",
            description = "Exchange rate for another currency, either fixed (EUR=1.08) or taken from a symbol in"
                    + " the files (EUR=EURUSD, JPY=1/USDJPY).")
    private Map<String, String> rates = new TreeMap<>();

    @Option(
            names = "--benchmark",
            paramLabel = "SYMBOL",
            description = "Benchmark instrument (default: buy and hold all instruments).")
    private @Nullable String benchmark;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Start date or time. Earlier data is used only for warm-up.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End date (inclusive) or end time.")
    private @Nullable String to;

    private final Map<String, String> described = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** The first moment that counts, in milliseconds since 1970. */
    long from(TradingCalendar calendar) {
        return from == null ? 0 : time("--from", from, calendar, false);
    }

    /** The first moment that does not count any more. */
    long to(TradingCalendar calendar) {
        long end = to == null ? Long.MAX_VALUE : time("--to", to, calendar, true);
        if (end <= from(calendar)) {
            throw refused("--to", String.valueOf(to), "a time after --from");
        }
        return end;
    }

    /** The amount that the built-in strategy invests, as a multiple of the equity. */
    BigDecimal invested() {
        return leverage == null ? BigDecimal.ONE : positive("--leverage", leverage);
    }

    /**
     * Adds the options to the terms for a market with these symbols.
     *
     * @param inFiles false for a crowd or a replay, whose instruments have their own lots and do not end
     * @throws IllegalArgumentException if an option is invalid, a currency has no rate or a derivative no multiplier
     */
    BacktestTerms apply(BacktestTerms terms, List<String> symbols, boolean inFiles) throws IOException {
        InstrumentFile file = instruments == null ? InstrumentFile.EMPTY : InstrumentFile.read(instruments);
        if (file.missesAll(symbols)) {
            throw refused("--instruments", String.valueOf(instruments), "a file with one of " + some(symbols));
        }
        if (benchmark != null && !symbols.contains(benchmark)) {
            throw refused("--benchmark", benchmark, "one of " + some(symbols));
        }
        Map<String, ContractTerms.Rate> ofSymbols = rates(symbols, file);
        Map<String, ContractTerms> contracts = new TreeMap<>();
        for (String symbol : symbols) {
            if (!inFiles && (file.lot(symbol).isPresent() || file.expiry(symbol).isPresent())) {
                throw refused(
                        "--instruments", symbol, "a file without lot and expiry for a simulated market or a replay");
            }
            BigDecimal point = multiplier(symbol, file, inFiles);
            boolean future = leverage == null && point.compareTo(BigDecimal.ONE) != 0;
            BigDecimal usual = future ? LEVERAGE_OF_FUTURES : invested();
            contracts.put(
                    symbol,
                    new ContractTerms(
                            point,
                            file.leverage(symbol).orElse(KnownSymbols.isOption(symbol) ? BigDecimal.ONE : usual),
                            ofSymbols.getOrDefault(symbol, ContractTerms.SHARE.rate()),
                            file.lot(symbol).or(() -> KnownSymbols.lot(symbol)),
                            file.expiry(symbol).or(() -> KnownSymbols.expiry(symbol)),
                            KnownSymbols.strike(symbol, symbols)));
        }
        describe(contracts);
        warnOfDerivatives(contracts, inFiles);
        return terms.with(contracts, Optional.ofNullable(benchmark), from(terms.calendar()));
    }

    private BigDecimal multiplier(String symbol, InstrumentFile file, boolean inFiles) {
        Optional<BigDecimal> known = file.multiplier(symbol)
                .or(() -> Optional.ofNullable(multiplier).map(text -> positive("--multiplier", text)))
                .or(() -> KnownSymbols.multiplier(symbol));
        if (known.isEmpty() && inFiles && KnownSymbols.looksLikeDerivative(symbol)) {
            throw new IllegalArgumentException(
                    symbol + " looks like a derivative, but its contract terms are unknown. Set its point value with"
                            + " --multiplier or --instruments (1 for a stock)");
        }
        return known.orElse(BigDecimal.ONE);
    }

    private void warnOfDerivatives(Map<String, ContractTerms> contracts, boolean inFiles) {
        List<String> options = new ArrayList<>();
        List<String> others = new ArrayList<>();
        contracts.forEach((symbol, contract) -> {
            if (contract.strike().isPresent() && inFiles) {
                options.add(symbol);
            } else if ((contract.expiry().isEmpty() || !inFiles)
                    && (contract.multiplier().compareTo(BigDecimal.ONE) != 0
                            || KnownSymbols.looksLikeDerivative(symbol))) {
                others.add(symbol);
            }
        });
        if (!options.isEmpty()) {
            warnings.add("Options are settled in cash at expiry and never exercised, and the margin for a short"
                    + " option is only its market value: " + some(options) + ".");
        }
        if (!others.isEmpty()) {
            warnings.add("Derivatives without an expiry in --instruments are held until their price data ends."
                    + " Rolls, exercise and funding are not modelled: " + some(others) + ".");
        }
    }

    /** Sentences about the terms that a backtest does not model. Call it after {@link #apply}. */
    List<String> warnings() {
        return warnings;
    }

    /** The options as readable text, by name. Call it after {@link #apply}. */
    Map<String, String> describe() {
        return described;
    }

    private void describe(Map<String, ContractTerms> contracts) {
        described.put("Leverage", invested().toPlainString());
        described.put(
                "Contracts",
                some(contracts.entrySet().stream()
                        .filter(each -> each.getValue().multiplier().compareTo(BigDecimal.ONE) != 0
                                || each.getValue().leverage().compareTo(invested()) != 0)
                        .map(each -> each.getKey() + " at "
                                + each.getValue().multiplier().toPlainString() + " per point with leverage "
                                + each.getValue().leverage().toPlainString())
                        .toList()));
        described.put(
                "Rates", some(rates.entrySet().stream().map(Object::toString).toList()));
        described.put("Benchmark", Objects.requireNonNullElse(benchmark, ""));
        described.put("From", Objects.requireNonNullElse(from, ""));
        described.put("To", Objects.requireNonNullElse(to, ""));
        described.values().removeIf(String::isEmpty);
    }

    /**
     * A symbol without a known currency has that of the account. Without --currency, the symbols must leave no doubt
     * about the account's currency.
     */
    private Map<String, ContractTerms.Rate> rates(List<String> symbols, InstrumentFile file) {
        Map<String, ContractTerms.Rate> given = new TreeMap<>();
        rates.forEach((code, text) -> given.put(currencyCode(code), rate(text, symbols)));
        Map<String, List<String>> byCurrency = symbols.stream()
                .filter(symbol -> given.values().stream()
                        .noneMatch(rate -> rate instanceof ContractTerms.QuotedRate quoted
                                && quoted.symbol().equals(symbol)))
                .collect(Collectors.groupingBy(
                        symbol -> file.currency(symbol)
                                .or(() -> KnownSymbols.currency(symbol))
                                .orElse(""),
                        TreeMap::new,
                        Collectors.toList()));
        String own = currency == null ? onlyCurrency(byCurrency, given) : currencyCode(currency);
        described.put("Currency", own);
        Map<String, ContractTerms.Rate> ofSymbols = new HashMap<>();
        byCurrency.forEach((code, ofCode) -> {
            if (!code.isEmpty() && !code.equals(own)) {
                ContractTerms.Rate rate = given.remove(code);
                if (rate == null) {
                    throw new IllegalArgumentException(
                            "the prices of " + some(ofCode) + " are in " + code + ", but the account is in " + own
                                    + ". Add --rate " + code + "=RATE, or correct the currency with --instruments");
                }
                ofCode.forEach(symbol -> ofSymbols.put(symbol, rate));
            }
        });
        if (!given.isEmpty()) {
            throw refused(
                    "--rate",
                    some(List.copyOf(given.keySet())),
                    "an instrument currency other than the account currency (see --currency and --instruments)");
        }
        return ofSymbols;
    }

    private static String onlyCurrency(Map<String, List<String>> byCurrency, Map<String, ContractTerms.Rate> given) {
        List<String> codes = byCurrency.keySet().stream()
                .filter(code -> !given.containsKey(code))
                .toList();
        if (codes.size() > 1 && !codes.equals(List.of("", "USD"))) {
            throw new IllegalArgumentException("the instruments use several currencies: "
                    + codes.stream()
                            .map(code ->
                                    byCurrency.getOrDefault(code, List.of()).getFirst()
                                            + (code.isEmpty() ? " in an unknown currency" : " in " + code))
                            .collect(Collectors.joining(", "))
                    + ". Set the account currency with --currency, and the exchange rates with --rate");
        }
        return codes.isEmpty() ? "" : codes.getLast();
    }

    private static ContractTerms.Rate rate(String text, List<String> symbols) {
        boolean inverse = text.startsWith("1/");
        String value = inverse ? text.substring(2) : text;
        if (symbols.contains(value)) {
            return new ContractTerms.QuotedRate(value, inverse);
        }
        if (!value.matches(NUMBER)) {
            throw refused("--rate", text, "a number, or one of " + some(symbols));
        }
        BigDecimal number = positive("--rate", value);
        return new ContractTerms.FixedRate(inverse ? BigDecimal.ONE.divide(number, MathContext.DECIMAL64) : number);
    }

    /** GBp is the usual way to write pence, so it must not become GBP. */
    static String currencyCode(String text) {
        return text.equals("GBp") ? "GBX" : text.toUpperCase(Locale.ROOT);
    }

    static BigDecimal positive(String field, String text) {
        if (!text.matches(NUMBER)
                || new BigDecimal(text).signum() == 0
                || new BigDecimal(text).compareTo(MAX_NUMBER) > 0) {
            throw refused(field, text, "a number above 0, up to 10^12");
        }
        return new BigDecimal(text);
    }

    static IllegalArgumentException refused(String field, Object value, String allowed) {
        return new IllegalArgumentException(field + " must be " + allowed + ", but is '" + value + "'");
    }

    private static String some(List<String> texts) {
        return texts.stream().limit(MAX_DESCRIBED).collect(Collectors.joining(", "))
                + (texts.size() > MAX_DESCRIBED ? " and " + (texts.size() - MAX_DESCRIBED) + " more" : "");
    }

    /** A date is a day of the calendar, and a time without an offset is in its zone. */
    private static long time(String option, String text, TradingCalendar calendar, boolean endOfDate) {
        String iso = text.replace(' ', 'T');
        try {
            if (!iso.contains("T")) {
                var day = calendar.bounds(LocalDate.parse(iso));
                return (endOfDate ? day.end() : day.start()).toEpochMilli();
            }
            return (iso.matches(".*T.*[-+Z].*")
                            ? OffsetDateTime.parse(iso).toInstant()
                            : LocalDateTime.parse(iso).atZone(calendar.zone()).toInstant())
                    .toEpochMilli();
        } catch (DateTimeParseException invalid) {
            IllegalArgumentException refused =
                    refused(option, text, "a date or time such as 2025-03-04 or 2025-03-04T09:30");
            refused.initCause(invalid);
            throw refused;
        }
    }
}
