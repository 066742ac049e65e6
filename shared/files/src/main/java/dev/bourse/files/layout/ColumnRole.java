package dev.bourse.files.layout;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The meaning of a column, with its usual names. If a table has several of the names, the first one wins. */
public enum ColumnRole {
    TIME("timestampms timemsc timestamp tsevent siptimestamp tradetime transacttime transactiontime opentime"
            + " datetime time unix ts windowstart starttime start eventtime exchangetime gmttime localtime epoch"
            + " createdat execdate t"),
    /** The date of a time of day. */
    DATE("date tradedate day dtyyyymmdd"),
    SYMBOL("symbol ticker sym symroot pair productid instrument instrumentname instid ric contract security stock"
            + " isin code coin asset market instrumentid name s"),
    /** The class of a share, such as the B of BRK.B. */
    SUFFIX("symsuffix"),
    PRICE("price tradeprice lastprice last px lastpx ltp rate p"),
    SIZE("size tradesize lastsize lasttradesize lastsz quantity qty lastqty lastquantity lasttradedquantity ltq sz"
            + " shares amount tradevolume basevolume volume vol pxvolume totaltradedquantity q v"),
    /** A size that is negative if the seller was the aggressor. */
    SIGNED_SIZE(""),
    /** The side of the aggressor. */
    SIDE("takerside aggressor aggressorside side direction buysell"),
    /** The side of the resting order. True means buy. */
    MAKER_SIDE("isbuyermaker buyermaker makerside"),
    ID("tradeid aggtradeid trdmatchid execid matchid tid id"),
    /** The venue that assigned the id. */
    VENUE("exchange venue ex publisherid"),
    /** MetaTrader's mask of what has changed. Rows with a new quote repeat the last trade. */
    CHANGE_MASK(""),
    /** Letters of US sale conditions. */
    CONDITIONS("conditions condition salecondition saleconditions trscond cond"),
    /** US sale conditions as a hexadecimal mask of AlgoSeek and LEAN. */
    CONDITION_MASK(""),
    KIND("kind type eventtype event action"),
    /** The correction indicator of the consolidated tape. */
    CORRECTION("correction trcorr tradecorrectionindicator"),
    /** Whether the trade of this row was cancelled. */
    CANCELLED("cancelled canceled iscancelled iscanceled busted broken"),
    SUSPICIOUS("suspicious"),
    /** New shares for one old share, from this row on. */
    SPLIT("split splitratio splitfactor splitcoefficient stocksplits"),
    /** The cash for each share that was held before this bar. */
    DIVIDEND("dividend dividends dividendamount divcash exdividend cashdividend divamt"),
    BID("bid bidprice bestbid bestbidprice bidpx bidpx00 bp"),
    BID_SIZE("bidsize bidqty bidquantity bidamount bidvolume bestbidqty bestbidsize bidsz bidsz00 bidsiz bs"),
    ASK("ask askprice bestask bestaskprice askpx askpx00 offer offerprice ap"),
    ASK_SIZE("asksize askqty askquantity askamount askvolume bestaskqty bestasksize asksz asksz00 asksiz offersize as"),
    OPEN("open openprice priceopen pxopen o"),
    HIGH("high highprice pricehigh pxhigh h"),
    LOW("low lowprice pricelow pxlow l"),
    CLOSE("close closeprice priceclose closelast pxlast c"),
    /** A bar's volume-weighted average price. */
    VWAP("vwap vw wap weightedaverage weightedprice"),
    /** A bar's trade count. */
    TRADES("tradecount trades transactions numberoftrades numtrades nooftrades totaltrades"
            + " tradescount barcount count n");

    static final List<ColumnRole> PRICES = List.of(PRICE, BID, ASK, OPEN, HIGH, LOW, CLOSE);
    static final List<ColumnRole> SIZES = List.of(SIZE, SIGNED_SIZE, BID_SIZE, ASK_SIZE);

    private final String usualNames;

    ColumnRole(String usualNames) {
        this.usualNames = usualNames;
    }

    /**
     * Parses a list such as {@code time=ts,price=2/10000,side=}. A column is a name or a number from 1 on, and can have
     * a divisor. An empty one switches the role off.
     *
     * @throws IllegalArgumentException if a role is unknown
     */
    public static Map<ColumnRole, String> parseColumns(String list) {
        Map<ColumnRole, String> columns = new EnumMap<>(ColumnRole.class);
        for (String entry : list.isBlank() ? new String[0] : list.split(",", -1)) {
            String[] parts = entry.split("=", 2);
            String name = plain(parts[0]);
            ColumnRole role = Arrays.stream(values())
                    .filter(known -> parts.length == 2)
                    .filter(known -> plain(known.name()).equals(name)
                            || known.usualNames().contains(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown role in " + entry));
            columns.put(role, parts[1].strip());
        }
        return columns;
    }

    /** A name in lower case without punctuation, and without a number in front as in "1. open". */
    static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("^\\d\\. |[^\\p{L}\\d]", "");
    }

    List<String> usualNames() {
        return usualNames.isEmpty() ? List.of() : List.of(usualNames.split(" "));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
