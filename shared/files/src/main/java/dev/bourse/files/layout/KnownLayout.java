package dev.bourse.files.layout;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A layout that the usual names of columns do not explain: it has no header, or it uses names in its own way.
 *
 * @param sign matches {@code path|names|first row}, with commas between names and between cells
 * @param columns see {@link ColumnRole#parseColumns}
 * @param zone of times without one
 * @param timeUnit of times that count from midnight
 */
record KnownLayout(String name, Pattern sign, String columns, ZoneId zone, Optional<ReadHints.Unit> timeUnit) {
    static final KnownLayout NONE = of("", "", "");

    private static final String NEW_YORK = "America/New_York";
    private static final String OHLC = "time=1,open=2,high=3,low=4,close=5";
    private static final String LEAN_EQUITY = "(?!.*/(crypto|forex|cfd|future|index)\\w*/)";
    private static final String LEAN_BAR = "time=1,open=2/10000,high=3/10000,low=4/10000,close=5/10000,size=6";
    private static final String SIERRA = ".*\\|Date, ?Time, ?Open, ?High, ?Low, ?Last,.*\\|";
    private static final String NINJA_TICK = "\\d{8} \\d{6} \\d{7},<n>,<n>";
    private static final String NANO = "/1000000000";

    /** The first match wins. */
    private static final List<KnownLayout> ALL = List.of(
            named("Binance aggregated trades", "a p q f l T m", "time=T,id=a,maker-side=m,kind=e"),
            named("Binance trades", "e s p q T", "time=T,id=t,maker-side=m,kind=e"),
            named("Binance quotes", "s b B a A", "time=T,bid=b,bid-size=B,ask=a,ask-size=A"),
            named("Binance messages", "e E s", "time=E,kind=e"),
            of("Kraken messages", ".*\\|channel\\|.*", "kind=channel"),
            named("Bybit trades", "T s S v p", "time=T,symbol=s,side=S,id=i"),
            named("Alpaca trades", "t p s i", "time=t,symbol=S,size=s,id=i,conditions=c,side=tks"),
            named("Polygon bars", "T t o c vw", "time=t,symbol=T"),
            named("Coinbase matches", "maker_order_id product_id side", "maker-side=side"),
            named("Coinbase trades", "trade_id product_id side size", "maker-side=side"),
            of(
                    "Coinbase trades",
                    "[^|]*\\.jsonl?[^|/]*\\|((time|trade_id|price|size|side)[,|]){5}(?<=\\|).*",
                    "maker-side=side"),
            named("Bitstamp trades", "date tid amount type price", "time=date,maker-side=type"),
            named("HTX bars", "id open close amount vol count", "time=id,size=amount"),
            named("MetaTrader ticks", "bid ask last time_msc flags volume_real", "size=volume_real,change-mask=flags"),
            named("MetaTrader ticks", "bid ask last volume flags", "change-mask=flags"),
            named("MetaTrader ticks", "<BID> <ASK> <LAST> <FLAGS>", "change-mask=<FLAGS>"),
            // In the row of a single trade, the open is 0, and high and low hold the quote.
            of("Sierra Chart trades", SIERRA + "[^,]*,[^,]*,0(\\.0+)?,.*", "price=6,size=7"),
            of("Sierra Chart bars", SIERRA + ".*", "close=6"),
            named("yfinance days", "Date Close Dividends", ""),
            named("MetaTrader bars", "<TICKVOL> <VOL>", "size=<TICKVOL>"),
            of("CryptoDataDownload", "(?i).*\\|unix,date,symbol,open,high,low,close,volume usd.*", "size=9"),
            of("CryptoDataDownload", "(?i).*\\|unix,date,symbol,open,high,low,close,volume .*", "size=8"),
            of(
                    "Databento, fixed-point prices",
                    ".*\\|.*ts_event,.*publisher_id,.*\\|(?!.*,-?\\d+\\.\\d+,).*",
                    Stream.of(
                                    "price=price",
                                    "bid=bid_px_00",
                                    "ask=ask_px_00",
                                    "open=open",
                                    "high=high",
                                    "low=low",
                                    "close=close")
                            .collect(Collectors.joining(NANO + ",", "", NANO))),
            of("NYSE Daily TAQ", ".*\\|Time,Exchange,Symbol,Sale Condition,.*", "")
                    .in(NEW_YORK),
            named("NYSE TAQ", "TIME_M SYM_ROOT", "time=TIME_M").in(NEW_YORK),
            bare(
                            "LEAN equity trades",
                            LEAN_EQUITY + ".*\\d{8}_.*trade",
                            "<ms>,<int>,<int>,\\w*,\\p{XDigit}*,[01]",
                            "time=1,price=2/10000,size=3,condition-mask=5,suspicious=6")
                    .in(NEW_YORK)
                    .fromMidnight(),
            bare("LEAN equity bars", LEAN_EQUITY + ".*\\d{8}_.*trade", "<ms>(,<int>){5}", LEAN_BAR)
                    .in(NEW_YORK)
                    .fromMidnight(),
            bare("LEAN equity bars", LEAN_EQUITY, "\\d{8} \\d\\d:\\d\\d(,<int>){5}", LEAN_BAR)
                    .in(NEW_YORK),
            bare("LEAN bars", ".*\\d{8}_.*trade", "<ms>(,<n>){5}", OHLC + ",size=6")
                    .fromMidnight(),
            bare(
                            "LEAN trades",
                            LEAN_EQUITY + ".*\\d{8}_.*trade_tick",
                            "<ms>,<int>,<int>",
                            "time=1,price=2/10000,size=3")
                    .in(NEW_YORK)
                    .fromMidnight(),
            bare("LEAN trades", ".*\\d{8}_.*trade", "<ms>,<n>,<n>(,[01])?", "time=1,price=2,size=3")
                    .fromMidnight(),
            bare("LEAN quotes", ".*\\d{8}_.*quote", "<ms>,<n>,<n>", "time=1,bid=2,ask=3")
                    .fromMidnight(),
            bare("HistData bars", "", "\\d{8} \\d{6}(,<n>){4},0", OHLC).in("-05:00"),
            bare("HistData quotes", "", "\\d{8} \\d{9},<n>,<n>,0", "time=1,bid=2,ask=3")
                    .in("-05:00"),
            bare("NinjaTrader bids", ".*\\.Bid\\.txt", NINJA_TICK + ".*", "time=1,bid=2"),
            bare("NinjaTrader asks", ".*\\.Ask\\.txt", NINJA_TICK + ".*", "time=1,ask=2"),
            bare("NinjaTrader ticks", "", NINJA_TICK + ",<n>,<n>", "time=1,price=2,bid=3,ask=4,size=5"),
            bare("TrueFX", "", "\\w{3}/\\w{3},\\d{8} [\\d:.]+,<n>,<n>", "symbol=1,time=2,bid=3,ask=4"),
            bare("Binance trades", "", "<int>(,<n>){3},<time>(,<bool>)+", "id=1,price=2,size=3,time=5,maker-side=6"),
            bare(
                    "Binance aggregated trades",
                    "",
                    "<int>(,<n>){4},<time>(,<bool>)+",
                    "id=1,price=2,size=3,time=6,maker-side=7"),
            bare(
                    "Binance quotes",
                    ".*bookTicker",
                    "<int>(,<n>){4},<time>,<time>",
                    "bid=2,bid-size=3,ask=4,ask-size=5,time=6"),
            bare(
                    "Kraken trades",
                    "",
                    "<n>,<n>,<time>,[bs],[ml],\\w*(,<int>)?(,<word>)?",
                    "price=1,size=2,time=3,side=4,id=7"),
            bare("Kraken bars", "", "\\d{10}(,<n>){6},<int>(,<word>)?", OHLC + ",vwap=6,size=7,trades=8"),
            bare("Binance bars", "", "<time>(,<n>){5},\\d{10,}999,<n>,<int>(,<n>){3}", OHLC + ",size=6,trades=9"),
            bare("freqtrade trades", "", "<time>,[^,]*,\\w*,(buy|sell)(,<n>){3}", "time=1,id=2,side=4,price=5,size=6"),
            bare("Bitfinex trades", "", "\\d{1,11},\\d{13},<n>,<n>", "id=1,time=2,signed-size=3,price=4"),
            bare(
                            "Kibot trades",
                            "",
                            "\\d\\d/\\d\\d/\\d{4},\\d\\d:\\d\\d:\\d\\d(,<n>){3},<int>",
                            "date=1,time=2,price=3,bid=4,ask=5,size=6")
                    .in(NEW_YORK),
            bare("the usual order", "", "<time>,<clock>(,<n>){5}", "date=1,time=2,open=3,high=4,low=5,close=6,size=7"),
            bare("the usual order", "", "<time>,<clock>,<n>,<n>", "date=1,time=2,price=3,size=4"),
            bare("the usual order", "", "<time>(,<n>){4,}(,<word>)?", OHLC + ",size=6"),
            bare("the usual order", "", "<time>,<n>,<n>(,(b|s|buy|sell)(,.*)?)?", "time=1,price=2,size=3,side=4"),
            bare("pandas, after an index", "", "0,<time>(,<n>){5}", "time=2,open=3,high=4,low=5,close=6,size=7"),
            bare("the usual order", "", "<time>,<word>,<n>,<n>", "time=1,symbol=2,price=3,size=4"),
            bare("the usual order", "", "<word>,<time>,<n>,<n>", "symbol=1,time=2,price=3,size=4"));

    /** The layout of a table that begins with this row, or {@link #NONE}. */
    static KnownLayout find(FileName file, Row first) {
        String text = file.path() + "|" + (first.hasNames() ? String.join(",", first.names()) : "") + "|"
                + IntStream.range(0, first.names().size())
                        .mapToObj(column -> first.text(column).replace(',', '.'))
                        .collect(Collectors.joining(","));
        return ALL.stream()
                .filter(known -> known.sign.matcher(text).matches())
                .findFirst()
                .orElse(NONE);
    }

    private static KnownLayout of(String name, String sign, String columns) {
        return new KnownLayout(name, Pattern.compile(sign), columns, ZoneId.of("UTC"), Optional.empty());
    }

    /** A layout that has all of these names, in any order. */
    private static KnownLayout named(String name, String names, String columns) {
        return of(name, "[^|]*\\|" + names.replaceAll("(\\S+) ?", "(?=([^|]*,)?$1[,|])") + ".*", columns);
    }

    /** A layout without a header, by the beginning of its path and by its first row. */
    private static KnownLayout bare(String name, String path, String row, String columns) {
        String cells = row.replace("<time>", "(\\d{8,}|\\d+[-/.]\\w+[-/.]\\d+)[^,]*")
                .replace("<clock>", "\\d\\d?:[\\d:.]+")
                .replace("<ms>", "\\d{1,8}(\\.\\d+)?")
                .replace("<int>", "\\d+")
                .replace("<n>", "-?[\\d.]+(e[-+]?\\d+)?")
                .replace("<bool>", "(true|false)")
                .replace("<word>", "\\d*[a-z][^,]*");
        return of(name, "(?i)" + path + "[^|]*\\|\\|" + cells, columns);
    }

    private KnownLayout in(String otherZone) {
        return new KnownLayout(name, sign, columns, ZoneId.of(otherZone), timeUnit);
    }

    private KnownLayout fromMidnight() {
        return new KnownLayout(name, sign, columns, zone, Optional.of(ReadHints.Unit.MS));
    }
}
