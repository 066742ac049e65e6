package dev.bourse.files.layout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table in which each ticker has columns of its own, as yfinance makes it. It splits each row into one for each
 * ticker, so that the rest of the code sees a table with a column of symbols. Immutable.
 */
public final class TickerColumns {
    /** What yfinance and pandas-datareader call the two lines of their header. */
    private static final Set<String> LEVELS = Set.of("", "Price", "Ticker", "Attributes", "Symbols");

    private static final String FIELD = "(?<field>(?i:open|high|low|close|adj[ _.]?close|adjusted|volume|dividends))";
    private static final String TICKER = "(?<ticker>(?!(ADJ|BID|ASK|MID)(\\b|_))[A-Z\\d^][-A-Z\\d.=]*?)";

    /** Parquet and Feather have the two names of a column in one text. */
    private static final Pattern PAIR = Pattern.compile("\\('([^']*)', '([^']*)'\\)");

    private static final List<Pattern> JOINED =
            List.of(Pattern.compile(FIELD + "[_. ]" + TICKER), Pattern.compile(TICKER + "[_. ]" + FIELD));

    private final List<Integer> shared = new ArrayList<>();
    private final List<String> fields = new ArrayList<>();
    private final Map<String, Map<String, Integer>> tickers = new LinkedHashMap<>();
    private final List<String> names = new ArrayList<>();
    private final int width;
    private final boolean named;
    private boolean unique = true;

    private TickerColumns(List<String> fieldLine, List<String> tickerLine, String index, boolean symbolGiven) {
        width = fieldLine.size();
        for (int column = 0; column < width; column++) {
            String field = fieldLine.get(column);
            String ticker = tickerLine.get(column);
            if (field.isEmpty() || LEVELS.contains(ticker)) {
                shared.add(column);
                names.add(
                        !LEVELS.contains(field) ? field : !LEVELS.contains(ticker) ? ticker : column == 0 ? index : "");
            } else {
                unique &= tickers.computeIfAbsent(ticker, first -> new LinkedHashMap<>())
                                .put(field, column)
                        == null;
                if (!fields.contains(field)) {
                    fields.add(field);
                }
            }
        }
        named = tickers.size() > 1 || !symbolGiven;
        if (named) {
            names.add("Ticker");
        }
        names.addAll(fields);
    }

    /**
     * The columns of a file whose first two lines have the fields and the tickers, in either order.
     *
     * @param index the name of the first column, which pandas puts into a third line
     * @param symbolGiven whether the user has named the symbol, which then replaces a single ticker
     */
    public static Optional<TickerColumns> ofHeader(
            List<String> first, List<String> second, String index, boolean symbolGiven) {
        boolean fieldsFirst = hasClose(first);
        List<String> tickerLine = fieldsFirst ? second : first;
        // Otherwise the second line is a row of values.
        boolean hasTickers = LEVELS.contains(second.getFirst())
                && (!second.getFirst().isEmpty()
                        || tickerLine.stream().skip(1).allMatch(cell -> cell.matches("|[^a-z]*[A-Z].*")));
        return first.size() != second.size() || !hasTickers || !hasClose(fieldsFirst ? first : second)
                ? Optional.empty()
                : new TickerColumns(fieldsFirst ? first : second, tickerLine, index, symbolGiven).ifValid();
    }

    /** The columns of a file with names such as {@code ('Close', 'AAPL')}, {@code Close_AAPL} or {@code AAPL.Close}. */
    public static Optional<TickerColumns> ofNames(List<String> names, boolean symbolGiven) {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        for (String name : names) {
            Matcher pair = PAIR.matcher(name);
            Optional<Matcher> joined = JOINED.stream()
                    .map(form -> form.matcher(name))
                    .filter(Matcher::matches)
                    .findFirst();
            first.add(
                    pair.matches()
                            ? pair.group(1)
                            : joined.map(parts -> parts.group("field")).orElse(name));
            second.add(
                    pair.matches()
                            ? pair.group(2)
                            : joined.map(parts -> parts.group("ticker")).orElse(""));
        }
        TickerColumns columns = hasClose(first)
                ? new TickerColumns(first, second, "", symbolGiven)
                : new TickerColumns(second, first, "", symbolGiven);
        // A single joined name, as in Close_USD, is more likely a unit than a ticker.
        boolean paired = names.stream().anyMatch(PAIR.asMatchPredicate());
        return paired || columns.tickers.size() > 1 ? columns.ifValid() : Optional.empty();
    }

    /** The columns of a table of closes, with a {@code Date} and then tickers, as in {@code Date,AAPL,MSFT}. */
    public static Optional<TickerColumns> ofCloses(List<String> names) {
        if (names.size() < 3 || !names.getFirst().matches("Date(time)?")) {
            return Optional.empty();
        }
        List<String> tickers = names.subList(1, names.size());
        // C and V count as tickers if there are longer tickers too. Otherwise they mean close and volume.
        List<String> longer = tickers.stream().filter(name -> name.length() > 1).toList();
        boolean hasRole = Arrays.stream(ColumnRole.values())
                .flatMap(role -> role.usualNames().stream())
                .anyMatch(usual -> longer.contains(usual.toUpperCase(Locale.ROOT)));
        if (longer.isEmpty() || hasRole || !tickers.stream().allMatch(name -> name.matches(TICKER))) {
            return Optional.empty();
        }
        List<String> fields = new ArrayList<>(Collections.nCopies(names.size(), "Close"));
        fields.set(0, "");
        return new TickerColumns(fields, names, "", false).ifValid();
    }

    private static boolean hasClose(List<String> line) {
        return line.stream().anyMatch("close"::equalsIgnoreCase);
    }

    private Optional<TickerColumns> ifValid() {
        boolean closeIsShared = hasClose(names.subList(0, shared.size()));
        return unique && hasClose(fields) && !closeIsShared ? Optional.of(this) : Optional.empty();
    }

    /**
     * Passes on a row for each ticker, until the receiver returns false. A ticker without prices, as on a holiday of
     * its venue, gets a blank row.
     */
    public boolean split(Row row, Predicate<Row> rows) {
        for (Map.Entry<String, Map<String, Integer>> ticker : tickers.entrySet()) {
            Map<String, Integer> columns = ticker.getValue();
            boolean priced = columns.entrySet().stream()
                    .anyMatch(column -> isPrice(column.getKey()) && !CodedColumns.isNull(row, column.getValue()));
            Stream<String> cells = Stream.of(
                            shared.stream().map(row::text),
                            Stream.of(ticker.getKey()).limit(named ? 1 : 0),
                            fields.stream().map(field -> row.text(columns.getOrDefault(field, Layout.NONE))))
                    .flatMap(part -> part);
            String joined = priced ? String.join(String.valueOf(Row.SEPARATOR), cells.toList()) : "";
            if (!rows.test(new Row(row.number(), names, joined.getBytes(StandardCharsets.UTF_8)))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a non-empty row has the wrong number of cells, so that values would go to the wrong tickers. */
    public boolean isMisshapen(Row row) {
        return row.cells() != width && IntStream.range(0, width).anyMatch(row::has);
    }

    private static boolean isPrice(String field) {
        return Stream.of("open", "high", "low", "close").anyMatch(field::equalsIgnoreCase);
    }

    @Override
    public String toString() {
        return tickers.size() == 1 ? "the columns of one ticker" : "columns for each of " + tickers.size() + " tickers";
    }
}
