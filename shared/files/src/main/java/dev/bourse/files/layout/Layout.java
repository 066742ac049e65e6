package dev.bourse.files.layout;

import dev.bourse.market.instrument.Decimals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The column of each role in a table. The user's columns come first, then those of a known layout, then the usual
 * names. Immutable after its construction.
 */
final class Layout {
    /** The column of a role that the table does not have. */
    static final int NONE = -1;

    private static final Pattern DIVISOR = Pattern.compile("(.+)/1(0{1,18})");
    private static final Pattern FACTOR_IN_NAME = Pattern.compile("x1(0{1,18})$");
    private static final Pattern NOT_THE_NAME = Pattern.compile("^hd|(x10+|utc|usdt?|ms|us|ns)$");
    private static final Set<String> OF_BOOKS = Set.of("bids", "asks", "changes", "issnapshot", "lastupdateid");
    static final List<ColumnRole> OF_BARS = List.of(ColumnRole.OPEN, ColumnRole.HIGH, ColumnRole.LOW, ColumnRole.CLOSE);

    private final List<String> names;
    private final List<String> plainNames;
    private final KnownLayout known;
    private final int[] columns = new int[ColumnRole.values().length];
    private final int[] impliedDecimals = new int[ColumnRole.values().length];
    private final Set<ColumnRole> decided = EnumSet.noneOf(ColumnRole.class);
    private final List<String> problems = new ArrayList<>();
    private final boolean book;
    private final Set<ColumnRole> stated;
    private int openOfTheDay = NONE;

    Layout(FileName file, Row first, Map<ColumnRole, String> given) {
        names = first.names();
        plainNames = ColumnTranslations.english(first);
        known = !first.hasNames() && given.containsKey(ColumnRole.TIME)
                ? KnownLayout.NONE
                : KnownLayout.find(file, first);
        Arrays.fill(columns, NONE);
        given.forEach((role, column) -> {
            if (!assign(role, column) && !column.isEmpty()) {
                problems.add("there is no column '" + column + "' for " + role);
            }
            decided.add(role);
        });
        if (has(ColumnRole.CLOSE)) {
            decided.add(ColumnRole.PRICE);
        }
        takeByName(ColumnRole.SYMBOL, first.hasNames() ? List.of() : List.of("symbol"));
        ColumnRole.parseColumns(known.columns()).forEach(this::assign);
        stated = EnumSet.copyOf(decided);
        boolean priceIsNamed = has(ColumnRole.PRICE);
        takeUsualNames(first);
        chooseKind(!priceIsNamed && isBar(first));
        chooseTotals();
        book = given.isEmpty() && plainNames.stream().anyMatch(OF_BOOKS::contains);
        check(first, given.isEmpty());
    }

    List<String> names() {
        return names;
    }

    int column(ColumnRole role) {
        return columns[role.ordinal()];
    }

    boolean has(ColumnRole role) {
        return column(role) != NONE;
    }

    String name(ColumnRole role) {
        return names.get(column(role));
    }

    /** The number of decimals that a column's values imply, such as 4 if they are multiplied by 10,000. */
    int impliedDecimals(ColumnRole role) {
        return impliedDecimals[role.ordinal()];
    }

    KnownLayout known() {
        return known;
    }

    /** Whether the rows are levels of an order book, whose prices are not those of trades. */
    boolean isBook() {
        return book;
    }

    /** Whether the size column was chosen only because it is named volume. Some vendors put the day's total there. */
    boolean maySumSizes() {
        return has(ColumnRole.PRICE)
                && has(ColumnRole.SIZE)
                && !stated.contains(ColumnRole.SIZE)
                && plainNames.get(column(ColumnRole.SIZE)).matches("(base)?vol(ume)?|v");
    }

    /** Whether the splits are those of Yahoo Finance, whose prices are adjusted for them unless they show otherwise. */
    boolean isOfYahoo() {
        return has(ColumnRole.CLOSE) && !stated.contains(ColumnRole.SPLIT) && plainNames.contains("stocksplits");
    }

    /** In a file of bars, the first unused column whose plain name matches the regular expression, or {@link #NONE}. */
    int unused(String form) {
        return IntStream.range(0, has(ColumnRole.CLOSE) ? names.size() : 0)
                .filter(column -> !isTaken(column) && plainNames.get(column).matches(form))
                .findFirst()
                .orElse(NONE);
    }

    /** The column with the day's open if the rows seem to be ticker snapshots. Its values are ignored. */
    int openOfTheDay() {
        return openOfTheDay;
    }

    /** What the prices of the rows are. Two files with different content can describe the same trades. */
    String content() {
        if (has(ColumnRole.CLOSE)) {
            return FileContent.BARS;
        }
        boolean aggregated = known.name().contains("aggregated") || plainNames.contains("aggtradeid");
        // An id with its venue is not equal to the same id without one.
        return (aggregated ? "aggregated trades" : FileContent.TRADES) + (has(ColumnRole.VENUE) ? " of venues" : "");
    }

    boolean isUsable() {
        return problems.isEmpty();
    }

    /** Why the layout is not usable. */
    String problem() {
        return problems.getFirst() + ". The columns are " + String.join(", ", names)
                + ". Map them with an option such as --columns time=ts,price=p,size=q";
    }

    private boolean assign(ColumnRole role, String written) {
        Matcher divided = DIVISOR.matcher(written);
        String name = divided.matches() ? divided.group(1) : written;
        int column = names.indexOf(name);
        if (column == NONE && name.matches("\\d{1,4}")) {
            column = Integer.parseInt(name) <= names.size() ? Integer.parseInt(name) - 1 : NONE;
        } else if (column == NONE && name.length() > 1) {
            column = names.stream().map(ColumnRole::plain).toList().indexOf(ColumnRole.plain(name));
        }
        return !name.isEmpty()
                && take(role, column, divided.matches() ? divided.group(2).length() : 0);
    }

    private boolean take(ColumnRole role, int column, int decimals) {
        if (column == NONE || isTaken(column) || !decided.add(role)) {
            return false;
        }
        Matcher factor = FACTOR_IN_NAME.matcher(plainNames.get(column));
        columns[role.ordinal()] = column;
        impliedDecimals[role.ordinal()] =
                decimals == 0 && factor.find() ? factor.group(1).length() : decimals;
        return true;
    }

    private boolean isTaken(int column) {
        return Arrays.stream(columns).anyMatch(taken -> taken == column);
    }

    private void takeByName(ColumnRole role, List<String> candidates) {
        for (String name : candidates) {
            int column = names.contains(name) ? names.indexOf(name) : plainNames.indexOf(name);
            if (take(role, column, 0) && Collections.frequency(names, names.get(column)) > 1) {
                problems.add("several columns are named '" + names.get(column) + "'");
            }
        }
    }

    private void takeUsualNames(Row first) {
        if (isTurnover(first, plainNames.indexOf("amount"))) {
            takeByName(ColumnRole.SIZE, List.of("size", "quantity", "qty", "volume", "vol"));
        }
        if (!has(ColumnRole.TIME)
                && plainNames.contains("time")
                && DateText.isDate(first.text(plainNames.indexOf("timestamp")))) {
            takeByName(ColumnRole.DATE, List.of("timestamp"));
        }
        for (ColumnRole role : ColumnRole.values()) {
            takeByName(role, role.usualNames());
        }
        // Names with a unit, such as time_ms. A volume_usd is a value and no size.
        for (ColumnRole role : Stream.concat(Stream.of(ColumnRole.TIME), ColumnRole.PRICES.stream())
                .toList()) {
            takeByName(
                    role,
                    plainNames.stream()
                            .filter(name -> role.usualNames()
                                    .contains(NOT_THE_NAME.matcher(name).replaceAll("")))
                            .toList());
        }
        if (ColumnRole.PRICES.stream().noneMatch(this::has)) {
            OF_BARS.forEach(role -> takeByName(role, List.of("adj" + role, "adjusted" + role)));
            takeByName(ColumnRole.SIZE, List.of("adjvolume"));
        }
        if (!has(ColumnRole.TIME)) {
            move(ColumnRole.DATE, ColumnRole.TIME);
        }
        // pandas writes its index without a name.
        takeByName(ColumnRole.TIME, List.of("localtimestamp", "tsrecv", Row.RECEIVED, "indexlevel0", "index", ""));
    }

    /**
     * Whether the price column is the close of a bar. In a ticker snapshot, open, high and low cover the day so far.
     */
    private boolean isBar(Row first) {
        String time = first.text(column(ColumnRole.TIME));
        if (has(ColumnRole.PRICE)
                && DateText.isDate(time)
                && (!has(ColumnRole.SIZE) || maySumSizes())
                && Stream.of(ColumnRole.ID, ColumnRole.SIDE, ColumnRole.KIND, ColumnRole.CLOSE, ColumnRole.BID)
                        .noneMatch(this::has)) {
            // The only price of a date is its close.
            return true;
        }
        return Stream.of(ColumnRole.PRICE, ColumnRole.OPEN, ColumnRole.HIGH, ColumnRole.LOW)
                        .allMatch(this::has)
                && (DateText.isDate(time)
                        || (!has(ColumnRole.BID)
                                && column(ColumnRole.PRICE) == column(ColumnRole.LOW) + 1
                                && time.matches("(.*[ T])?\\d+:\\d\\d(:00(\\.0+)?)?")));
    }

    private void chooseKind(boolean priceEndsBar) {
        if (priceEndsBar) {
            move(ColumnRole.PRICE, ColumnRole.CLOSE);
        }
        if (has(ColumnRole.PRICE) && has(ColumnRole.HIGH) && has(ColumnRole.LOW)) {
            // A ticker snapshot. Its volume covers the whole day, like its high and low.
            openOfTheDay = stated.contains(ColumnRole.PRICE) ? NONE : column(ColumnRole.OPEN);
            columns[ColumnRole.SIZE.ordinal()] = maySumSizes() ? NONE : column(ColumnRole.SIZE);
        }
        // Without an Adj Close, yfinance has taken the dividends out of the prices, so they would count twice.
        boolean adjusted = has(ColumnRole.CLOSE)
                && (plainNames.get(column(ColumnRole.CLOSE)).startsWith("adj")
                        || (plainNames.contains("stocksplits") && !plainNames.contains("adjclose")));
        if (adjusted && !stated.contains(ColumnRole.DIVIDEND)) {
            columns[ColumnRole.DIVIDEND.ordinal()] = NONE;
        }
        if (!has(ColumnRole.ID)) {
            columns[ColumnRole.VENUE.ordinal()] = NONE;
        }
        if (has(ColumnRole.PRICE) || (has(ColumnRole.BID) && !has(ColumnRole.OPEN))) {
            OF_BARS.forEach(role -> columns[role.ordinal()] = NONE);
            columns[ColumnRole.DIVIDEND.ordinal()] = NONE;
        }
        if (has(ColumnRole.CLOSE) || (!has(ColumnRole.PRICE) && has(ColumnRole.BID))) {
            Stream.of(ColumnRole.KIND, ColumnRole.ID, ColumnRole.VENUE, ColumnRole.CONDITIONS)
                    .forEach(role -> columns[role.ordinal()] = NONE);
        }
    }

    /** A VWAP is not adjusted along with the prices. One with bands is a chart's indicator over the whole session. */
    private void chooseTotals() {
        boolean foreignVwap = has(ColumnRole.CLOSE)
                && (plainNames.get(column(ColumnRole.CLOSE)).startsWith("adj")
                        || plainNames.stream().anyMatch(name -> name.startsWith("upperband")));
        for (ColumnRole role : List.of(ColumnRole.VWAP, ColumnRole.TRADES)) {
            if (!has(ColumnRole.CLOSE) || (role == ColumnRole.VWAP && foreignVwap && !stated.contains(role))) {
                columns[role.ordinal()] = NONE;
            }
        }
    }

    /** Whether an amount column is the turnover, which is volume times price. In a file of bars it always is. */
    private boolean isTurnover(Row first, int amount) {
        int volume = Math.max(plainNames.indexOf("volume"), plainNames.indexOf("vol"));
        return plainNames.contains("close")
                || isNear(roughly(first, amount), roughly(first, volume) * roughly(first, plainNames.indexOf("price")));
    }

    private void move(ColumnRole from, ColumnRole to) {
        int column = column(from);
        columns[from.ordinal()] = NONE;
        take(to, column, 0);
    }

    private void check(Row first, boolean guessed) {
        if (book) {
            problems.add("the rows are order book levels");
        }
        if (!has(ColumnRole.TIME)) {
            problems.add("no time column was found");
        }
        if (Stream.of(ColumnRole.PRICE, ColumnRole.CLOSE, ColumnRole.BID, ColumnRole.ASK, ColumnRole.SPLIT)
                        .noneMatch(this::has)
                && !has(ColumnRole.DIVIDEND)) {
            problems.add("no price column was found");
        }
        int price = column(ColumnRole.PRICE);
        int size = column(ColumnRole.SIZE);
        if (guessed
                && !first.hasNames()
                && names.size() <= 4
                && first.text(size).matches(".*\\.0*[1-9].*")
                && isNear(roughly(first, price), roughly(first, size))) {
            problems.add(first.text(price) + " and " + first.text(size) + " could be price and size, or bid and ask");
        }
    }

    private static boolean isNear(double one, double other) {
        return Math.abs(one / other - 1) < 0.005;
    }

    static double roughly(Row row, int column) {
        return row.text(column).matches("\\d+\\.?\\d*") ? Double.parseDouble(row.text(column)) : Double.NaN;
    }

    /** The kind of the rows and their columns, in the form of {@code --columns}. */
    @Override
    public String toString() {
        String withoutPrice =
                has(ColumnRole.BID) || has(ColumnRole.ASK) ? "quotes" : has(ColumnRole.SPLIT) ? "splits" : "dividends";
        String kind = has(ColumnRole.CLOSE)
                ? "bars"
                : !has(ColumnRole.PRICE) ? withoutPrice : has(ColumnRole.BID) ? "trades and quotes" : "trades";
        String used = Arrays.stream(ColumnRole.values())
                .filter(this::has)
                .map(role -> role + "=" + (name(role).isEmpty() ? column(role) + 1 : name(role))
                        + (impliedDecimals(role) == 0 ? "" : "/" + Decimals.power(impliedDecimals(role))))
                .collect(Collectors.joining(","));
        String unused = IntStream.range(0, names.size())
                .filter(column -> !isTaken(column) && !names.get(column).isEmpty())
                .mapToObj(names::get)
                .collect(Collectors.joining(", "));
        return kind + (known.name().isEmpty() ? "" : " as in " + known.name()) + ": " + used
                + (unused.isEmpty() ? "" : " (not used: " + unused + ")");
    }
}
