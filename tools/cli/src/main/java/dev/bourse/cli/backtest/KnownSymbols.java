package dev.bourse.cli.backtest;

import dev.bourse.backtest.ContractTerms;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the usual forms of symbols say about an instrument: the terms of a derivative, and the currency. */
final class KnownSymbols {
    /** Futures in dollars, by the dollars of one point as their exchanges quote it. Grains and meat are in cents. */
    private static final Map<String, String> MULTIPLIERS = byKey(
            "0.1 MBT",
            "0.5 MYM",
            "2 MNQ",
            "5 MES YM M2K NKD",
            "10 MGC CC",
            "20 NQ",
            "50 ES RTY PL ZC ZS ZW KE",
            "100 GC MCL PA EMD ZM",
            "375 KC",
            "400 HE LE",
            "500 QM CT GF",
            "600 ZL",
            "1000 CL BZ ZB ZN ZF UB TN DX VX",
            "2000 ZT",
            "2500 QG",
            "5000 SI",
            "10000 NG",
            "12500 M6E",
            "25000 HG",
            "42000 RB HO",
            "62500 6B",
            "100000 6A 6C 6N",
            "125000 6E 6S",
            "12500000 6J");

    /** The suffixes of Yahoo Finance. London quotes in pence, Johannesburg in cents and Tel Aviv in agorot. */
    private static final Map<String, String> SUFFIXES = byKey(
            "EUR DE F PA AS BR MC LS MI VI IR HE AT",
            "CAD TO V NE CN",
            "CNY SS SZ",
            "INR NS BO",
            "KRW KS KQ",
            "TWD TW TWO",
            "JPY T",
            "GBX L",
            "HKD HK",
            "CHF SW",
            "AUD AX",
            "NZD NZ",
            "SGD SI",
            "SEK ST",
            "NOK OL",
            "DKK CO",
            "PLN WA",
            "TRY IS",
            "BRL SA",
            "MXN MX",
            "IDR JK",
            "THB BK",
            "MYR KL",
            "SAR SR",
            "ZAC JO",
            "ILA TA");

    /** ESH5, ESH25, ESH2025, ES=F, ES.c.0, ES1!, ES 03-25, /ES and @ES. ES alone is a share. */
    private static final List<Pattern> FUTURES = List.of(
            Pattern.compile("[/@]?(\\w{2,3}?)[FGHJKMNQUVXZ](?:\\d{1,2}|\\d{4})(?:\\.(?:CME|CBT|NYM|CMX|NYB))?"),
            Pattern.compile("(\\w{2,3})(?:=F|\\.[CNV]\\.\\d|\\d!| \\d\\d-\\d\\d)"),
            Pattern.compile("[/@](\\w{2,3})"));

    /** An option on a future, such as ESM4 P5230, has the multiplier of that future. */
    private static final Pattern STRIKE = Pattern.compile(" [CP]\\d+$");

    /** The form of the Options Clearing Corporation, such as AAPL250321C00200000. */
    private static final Pattern OPTION = Pattern.compile("(?:O:)?([A-Z]{1,6}) *(\\d{6})([CP])(\\d{8})");

    /** Other forms of options, such as BTC-28MAR25-80000-C and .AAPL250321C200, and perpetual swaps. */
    private static final Pattern DERIVATIVE = Pattern.compile(
            ".*(?:\\d[-_ ](?:[CP]|CALL|PUT)|\\d{4}[CP]E|\\d{6} ?[CP] ?[\\d.]+| [CP]\\d+|[-_.]PERP(?:ETUAL)?|-SWAP"
                    + "|-\\d{1,2}[A-Z]{3}\\d\\d|[-_]\\d{6})");

    /** A future with any root: FDAXH5, 6MH5, ZOH25.CBT or the spread ESH5-ESM5. */
    private static final Pattern DATED = Pattern.compile("(?:[A-Z]\\w{1,3}|6[A-Z])[FGHJKMNQUVXZ]"
            + "(?:\\d|1[1-9]|[23]\\d|20\\d\\d)(?:\\.(?:CME|CBT|NYM|CMX|NYB)|-\\w+\\d)?");

    /** The vendors' marks of futures and swaps, as in ZO=F, /ZO, CLc1, ES1 Index, BTCUSDT.P and BTC/USDT:USDT. */
    private static final Pattern MARKED =
            Pattern.compile("\\w{1,4}(?:=F|\\d!|\\.[cnvCNV]\\.\\d| \\d\\d-\\d\\d)|[/@]\\w+|[A-Z]{1,4}c\\d"
                    + "|[A-Z]{2,3}\\d Index|.+ Comdty|.+\\d\\d[A-Z]{3}FUT|\\w+USD[TC]?\\.P|\\w+/\\w+:\\w+");

    private static final BigDecimal LOT_OF_COIN = new BigDecimal("0.00000001");

    private static final BigDecimal SHARES_OF_OPTION = BigDecimal.valueOf(100);

    private static final String MONEY =
            "USD|EUR|JPY|GBP|CHF|CAD|AUD|NZD|CNY|CNH|HKD|SGD|SEK|NOK|KRW|TRY|BRL|MXN|ZAR|INR";
    private static final Pattern PAIR =
            Pattern.compile("(?:\\w{2,}?[-/_]|\\w{3,}?)(USDT|USDC|BTC|ETH|" + MONEY + ")(?:=X)?");
    private static final Pattern AGAINST_DOLLAR = Pattern.compile("(" + MONEY + ")=X");

    private KnownSymbols() {}

    private static Map<String, String> byKey(String... lines) {
        Map<String, String> values = new HashMap<>();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            Arrays.stream(words).skip(1).forEach(key -> values.put(key, words[0]));
        }
        return Map.copyOf(values);
    }

    /** Whether a symbol looks like that of a future, an option or a swap, with any root. */
    static boolean looksLikeDerivative(String symbol) {
        String upper = symbol.toUpperCase(Locale.ROOT);
        return DERIVATIVE.matcher(upper).matches()
                || DATED.matcher(upper).matches()
                || MARKED.matcher(symbol).matches();
    }

    /** Whether the symbol is that of a US option, which is paid in full. */
    static boolean isOption(String symbol) {
        return OPTION.matcher(symbol).matches() || STRIKE.matcher(symbol).find();
    }

    /** The last day of a US option. */
    static Optional<LocalDate> expiry(String symbol) {
        try {
            return option(symbol)
                    .map(option -> LocalDate.parse("20" + option.group(2), DateTimeFormatter.BASIC_ISO_DATE));
        } catch (DateTimeParseException _) {
            throw AccountOptions.refused("an option symbol", symbol, "a symbol with a valid date");
        }
    }

    /** The right that a US option gives. Its underlying is a share or an index of the symbols, if there is one. */
    static Optional<ContractTerms.Strike> strike(String symbol, List<String> symbols) {
        return option(symbol)
                .map(option -> new ContractTerms.Strike(
                        symbols.contains("^" + option.group(1)) ? "^" + option.group(1) : option.group(1),
                        option.group(3).equals("C"),
                        new BigDecimal(option.group(4)).movePointLeft(3)));
    }

    private static Optional<Matcher> option(String symbol) {
        return Optional.of(OPTION.matcher(symbol)).filter(Matcher::matches);
    }

    /** The lot of a coin, whose file often has volumes in whole units or in money. */
    static Optional<BigDecimal> lot(String symbol) {
        String upper = symbol.toUpperCase(Locale.ROOT);
        boolean isCoin = PAIR.matcher(upper).matches() && !upper.matches("(" + MONEY + ").?\\w{3}(=X)?");
        return isCoin ? Optional.of(LOT_OF_COIN) : Optional.empty();
    }

    /** The multiplier, if the symbol is that of a well-known future or of a US option. */
    static Optional<BigDecimal> multiplier(String symbol) {
        if (OPTION.matcher(symbol).matches()) {
            return Optional.of(SHARES_OF_OPTION);
        }
        String root = STRIKE.matcher(symbol.toUpperCase(Locale.ROOT)).replaceFirst("");
        return FUTURES.stream()
                .map(form -> form.matcher(root))
                .filter(Matcher::matches)
                .flatMap(future -> Optional.ofNullable(MULTIPLIERS.get(future.group(1))).stream())
                .map(BigDecimal::new)
                .findFirst();
    }

    /** The currency of the prices, if the symbol shows it. Coins that are tied to the dollar count as dollars. */
    static Optional<String> currency(String symbol) {
        String upper = symbol.toUpperCase(Locale.ROOT);
        if (multiplier(symbol).isPresent()) {
            return Optional.of("USD");
        }
        for (Pattern form : List.of(PAIR, AGAINST_DOLLAR)) {
            Matcher pair = form.matcher(upper);
            if (pair.matches()) {
                return Optional.of(pair.group(1).startsWith("USD") ? "USD" : pair.group(1));
            }
        }
        int dot = upper.lastIndexOf('.');
        return dot < 0 ? Optional.empty() : Optional.ofNullable(SUFFIXES.get(upper.substring(dot + 1)));
    }
}
