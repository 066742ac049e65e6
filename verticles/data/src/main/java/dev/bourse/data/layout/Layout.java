package dev.bourse.data.layout;

import dev.bourse.shared.instrument.Decimals;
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
    private static final List<Role> OF_BARS = List.of(Role.OPEN, Role.HIGH, Role.LOW, Role.CLOSE);

    private final List<String> names;
    private final List<String> plainNames;
    private final KnownLayout known;
    private final int[] columns = new int[Role.values().length];
    private final int[] impliedDecimals = new int[Role.values().length];
    private final Set<Role> decided = EnumSet.noneOf(Role.class);
    private final List<String> problems = new ArrayList<>();
    private final boolean book;

    Layout(FileName file, Row first, Map<Role, String> given) {
        names = first.names();
        plainNames = names.stream().map(Role::plain).toList();
        known = !first.hasNames() && given.containsKey(Role.TIME) ? KnownLayout.NONE : KnownLayout.find(file, first);
        Arrays.fill(columns, NONE);
        given.forEach((role, column) -> {
            if (!assign(role, column) && !column.isEmpty()) {
                problems.add("there is no column '" + column + "' for " + role);
            }
            decided.add(role);
        });
        if (has(Role.CLOSE)) {
            decided.add(Role.PRICE);
        }
        takeByName(Role.SYMBOL, first.hasNames() ? List.of() : List.of("symbol"));
        Role.parseColumns(known.columns()).forEach(this::assign);
        boolean priceIsNamed = has(Role.PRICE);
        takeUsualNames(first);
        chooseKind(!priceIsNamed && isBar(first));
        book = given.isEmpty() && plainNames.stream().anyMatch(OF_BOOKS::contains);
        check(first, given.isEmpty());
    }

    int column(Role role) {
        return columns[role.ordinal()];
    }

    boolean has(Role role) {
        return column(role) != NONE;
    }

    String name(Role role) {
        return names.get(column(role));
    }

    /** 4 if the column has its values times 10,000. */
    int impliedDecimals(Role role) {
        return impliedDecimals[role.ordinal()];
    }

    KnownLayout known() {
        return known;
    }

    /** Whether the rows are levels of an order book, whose prices are not those of trades. */
    boolean isBook() {
        return book;
    }

    boolean isUsable() {
        return problems.isEmpty();
    }

    /** Why the layout is not usable. */
    String problem() {
        return problems.getFirst() + ". The columns are " + String.join(", ", names)
                + ". Name them as in --columns time=ts,price=p,size=q";
    }

    private boolean assign(Role role, String written) {
        Matcher divided = DIVISOR.matcher(written);
        String name = divided.matches() ? divided.group(1) : written;
        int column = names.indexOf(name);
        if (column == NONE && name.matches("\\d{1,4}")) {
            column = Integer.parseInt(name) <= names.size() ? Integer.parseInt(name) - 1 : NONE;
        } else if (column == NONE && name.length() > 1) {
            column = plainNames.indexOf(Role.plain(name));
        }
        return !name.isEmpty()
                && take(role, column, divided.matches() ? divided.group(2).length() : 0);
    }

    private boolean take(Role role, int column, int decimals) {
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

    private void takeByName(Role role, List<String> candidates) {
        for (String name : candidates) {
            int column = names.contains(name) ? names.indexOf(name) : plainNames.indexOf(name);
            if (take(role, column, 0) && Collections.frequency(names, names.get(column)) > 1) {
                problems.add("several columns have the name '" + names.get(column) + "'");
            }
        }
    }

    private void takeUsualNames(Row first) {
        if (isTurnover(first, plainNames.indexOf("amount"))) {
            takeByName(Role.SIZE, List.of("size", "quantity", "qty", "volume", "vol"));
        }
        if (!has(Role.TIME)
                && plainNames.contains("time")
                && DateText.isDate(first.text(plainNames.indexOf("timestamp")))) {
            takeByName(Role.DATE, List.of("timestamp"));
        }
        for (Role role : Role.values()) {
            takeByName(role, role.usualNames());
        }
        // Names with a unit, such as time_ms. A volume_usd is a value and no size.
        for (Role role :
                Stream.concat(Stream.of(Role.TIME), Role.PRICES.stream()).toList()) {
            takeByName(
                    role,
                    plainNames.stream()
                            .filter(name -> role.usualNames()
                                    .contains(NOT_THE_NAME.matcher(name).replaceAll("")))
                            .toList());
        }
        if (!has(Role.TIME)) {
            move(Role.DATE, Role.TIME);
        }
        // pandas writes its index without a name.
        takeByName(Role.TIME, List.of("localtimestamp", Row.RECEIVED, "indexlevel0", "index", ""));
    }

    /** Whether a price beside open, high and low ends a bar. In a ticker, these three are those of the day so far. */
    private boolean isBar(Row first) {
        String time = first.text(column(Role.TIME));
        return Stream.of(Role.PRICE, Role.OPEN, Role.HIGH, Role.LOW).allMatch(this::has)
                && (DateText.isDate(time)
                        || (!has(Role.BID)
                                && column(Role.PRICE) == column(Role.LOW) + 1
                                && time.matches("(.*[ T])?\\d+:\\d\\d(:00(\\.0+)?)?")));
    }

    private void chooseKind(boolean priceEndsBar) {
        if (priceEndsBar) {
            move(Role.PRICE, Role.CLOSE);
        }
        if (has(Role.PRICE) || (has(Role.BID) && !has(Role.OPEN))) {
            OF_BARS.forEach(role -> columns[role.ordinal()] = NONE);
        }
        if (has(Role.CLOSE) || (!has(Role.PRICE) && has(Role.BID))) {
            Stream.of(Role.KIND, Role.ID, Role.CONDITIONS).forEach(role -> columns[role.ordinal()] = NONE);
        }
    }

    /** Whether an amount is the value of a volume beside it. In bars it always is. */
    private boolean isTurnover(Row first, int amount) {
        int volume = Math.max(plainNames.indexOf("volume"), plainNames.indexOf("vol"));
        return plainNames.contains("close")
                || isNear(roughly(first, amount), roughly(first, volume) * roughly(first, plainNames.indexOf("price")));
    }

    private void move(Role from, Role to) {
        int column = column(from);
        columns[from.ordinal()] = NONE;
        take(to, column, 0);
    }

    private void check(Row first, boolean guessed) {
        if (book) {
            problems.add("the rows are levels of an order book");
        }
        if (!has(Role.TIME)) {
            problems.add("no column has the time");
        }
        if (Stream.of(Role.PRICE, Role.CLOSE, Role.BID, Role.ASK, Role.SPLIT).noneMatch(this::has)) {
            problems.add("no column has the price");
        }
        int price = column(Role.PRICE);
        int size = column(Role.SIZE);
        if (guessed
                && !first.hasNames()
                && names.size() <= 4
                && first.text(size).matches(".*\\.0*[1-9].*")
                && isNear(roughly(first, price), roughly(first, size))) {
            problems.add(first.text(price) + " and " + first.text(size) + " can be price and size, or bid and ask");
        }
    }

    private static boolean isNear(double one, double other) {
        return Math.abs(one / other - 1) < 0.005;
    }

    private static double roughly(Row row, int column) {
        return row.text(column).matches("\\d+\\.?\\d*") ? Double.parseDouble(row.text(column)) : Double.NaN;
    }

    /** The kind of the rows and their columns, in the form of {@code --columns}. */
    @Override
    public String toString() {
        String withoutPrice = has(Role.BID) || has(Role.ASK) ? "quotes" : "splits";
        String kind = has(Role.CLOSE)
                ? "bars"
                : !has(Role.PRICE) ? withoutPrice : has(Role.BID) ? "trades and quotes" : "trades";
        String used = Arrays.stream(Role.values())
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
