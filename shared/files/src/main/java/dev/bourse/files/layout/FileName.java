package dev.bourse.files.layout;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the name of a file says about its rows.
 *
 * @param path with slashes, and with the name of the archive as a folder if the file is inside one
 */
public record FileName(String path) {
    private static final Pattern DATE =
            Pattern.compile("(?<!\\d)((?:19|20)\\d\\d)[-_]?(0[1-9]|1[0-2])[-_]?([0-3]\\d)(?!\\d)");
    private static final Pattern EXTENSIONS =
            Pattern.compile("(?i)(\\.(csv|tsv|psv|txt|dat|json|jsonl|ndjson|parquet|pq"
                    + "|feather|ftr|arrow|ipc|dbn|itch|gz|zst|xz|zip))+$");
    private static final Pattern PARTITION = Pattern.compile("(?i)/(?:symbol|ticker)=([^/]+)/");

    /** A name that is a symbol as a whole: capital letters, or an Asian stock number that does not look like a date. */
    private static final Pattern WHOLE_SYMBOL = Pattern.compile("[A-Z]+|(?!19|20)[0-9]{4,6}");

    /** Futures such as ES 03-25, and options such as SPY_250321_C_500 and BTC-28MAR25-90000-C. */
    private static final Pattern CONTRACT = Pattern.compile("^([A-Z\\d]{1,3}[A-Z][ _](0[1-9]|1[0-2])-\\d\\d"
            + "|[A-Z]+[-_ ]?\\d{6,8}[-_ ]?[CP][-_ ]?\\d+(\\.\\d+)?|[A-Z_]+-\\w{6,7}-\\d+-[CP])(?=$|[_.]|-[a-z])");

    /** Dates, numbers, lengths of bars, and words for kinds of data. */
    private static final Pattern NO_SYMBOL = Pattern.compile("(?i)\\d{4}-\\d\\d-\\d\\d|(?<![a-z\\d])(\\d+(?!\\.[a-z])"
            + "|\\d+(s|m|min|h|d|w|mo)|[mhd]\\d+|(agg)?trades?|ticks?|quotes?|bars|candles?|candlestick|klines|ohlcv?t?"
            + "|bookticker|second|minute|hour|daily|intraday|adjusted|dat|ascii|data|historicaldata|history|prices"
            + "|dividends|splits"
            + "|t(?=_\\d{6}$)|export|part|last|spot|futures|binance|kraken|coinbase|bitfinex|bybit|okx)(?![a-z\\d])");

    /** The last date in the path, as yyyymmdd or yyyy-mm-dd. */
    public Optional<LocalDate> date() {
        Optional<LocalDate> last = Optional.empty();
        for (Matcher date = DATE.matcher(path); date.find(); ) {
            YearMonth month = YearMonth.of(Integer.parseInt(date.group(1)), Integer.parseInt(date.group(2)));
            int day = Integer.parseInt(date.group(3));
            last = month.isValidDay(day) ? Optional.of(month.atDay(day)) : last;
        }
        return last;
    }

    /** Whether the extension is that of a file with market data. */
    public boolean hasKnownExtension() {
        return EXTENSIONS.matcher(path).find();
    }

    /** The first words of the name that can be a symbol, in upper case. If it has none, those of the nearest folder. */
    String symbol() {
        Matcher partition = PARTITION.matcher(path);
        if (partition.find()) {
            return partition.group(1);
        }
        return List.of(path.split("/")).reversed().stream()
                .flatMap(name -> candidates(EXTENSIONS.matcher(name).replaceFirst("")))
                .findFirst()
                .map(symbol -> symbol.toUpperCase(Locale.ROOT))
                .orElse("UNKNOWN");
    }

    /** Whether the symbol comes from the name of the file itself, and not from a folder. */
    boolean hasOwnSymbol() {
        String name =
                EXTENSIONS.matcher(path.substring(path.lastIndexOf('/') + 1)).replaceFirst("");
        return !PARTITION.matcher(path).find() && candidates(name).findAny().isPresent();
    }

    /** The parts of a name that could be a symbol, those in upper case first. */
    private static Stream<String> candidates(String name) {
        Matcher contract = CONTRACT.matcher(name);
        if (contract.find()) {
            return Stream.of(contract.group());
        }
        return WHOLE_SYMBOL.matcher(name).matches()
                ? Stream.of(name)
                : NO_SYMBOL
                        .splitAsStream(name)
                        .map(words -> words.replaceAll("^[-_.,(^ ]+|[-_.,( ]+$", ""))
                        .filter(words -> words.matches("[A-Za-z0-9].*") && !words.endsWith("="))
                        .sorted(Comparator.comparing(words -> words.matches(".*[a-z].*")));
    }
}
