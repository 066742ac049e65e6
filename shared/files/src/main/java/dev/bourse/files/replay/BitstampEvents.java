package dev.bourse.files.replay;

import dev.bourse.files.NumberedLines;
import dev.bourse.files.replay.ShadowBook.Execution;
import dev.bourse.files.replay.ShadowBook.Order;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the order events of Bitstamp, in the CSV that ob-analytics writes. They show the trades: a taker is created
 * like any order, and each of its trades is a row of its own followed by one of the resting order, both with the price
 * of the trade. The rows of one millisecond are read together. That is only an inference, so a trade counts for the
 * score only if Bitstamp's list of trades has it.
 */
final class BitstampEvents {
    private static final String ORDERS = "id,timestamp,exchange_timestamp,price,volume,action,direction";
    private static final String TRADES =
            "trade_id,timestamp,exchange_timestamp,price,amount,buy_order_id,sell_order_id,side";
    private static final Pattern PAIR =
            Pattern.compile("(?<![A-Z])(BTC|ETH|XRP|LTC|BCH|SOL|ADA|XLM|LINK|DOGE)[-_]?(USDT|USDC|USD|EUR|GBP|BTC)");
    private static final int DECIMALS = 8;
    private static final long ONE = 100_000_000;

    /** The price that marks a market buy order. A market sell order has price 0. */
    private static final long ANY_PRICE = 999_999_999 * ONE;

    private static final long TOLERANCE = 1_000_000;

    private final ShadowMarket market;
    private final ShadowBook book;
    private final List<Row> rows = new ArrayList<>();

    /** The orders of this millisecond that never rest. */
    private final Set<Long> passing = new HashSet<>();

    /** The trades of Bitstamp's lists that the order events have not shown yet. */
    private final Set<ListedTrade> listed;

    private boolean ended;
    private long trades;

    private record Row(long line, long id, long millis, long price, long size, char action, boolean buy) {
        boolean isMarket() {
            return price == 0 || price == ANY_PRICE;
        }
    }

    /** A trade in a list of Bitstamp, with the ids of its orders. */
    record ListedTrade(long taker, long maker, long price, long size) {}

    BitstampEvents(ShadowMarket market, String symbol, Set<ListedTrade> listed) {
        this.listed = listed;
        Matcher pair = PAIR.matcher(symbol);
        String currency = pair.matches() ? pair.group(2) : "USD";
        this.market = market;
        this.book = market.book(symbol, new ShadowMarket.Notation(currency, DECIMALS, DECIMALS, ONE));
    }

    static boolean areOrders(String head) {
        return header(head).equals(ORDERS);
    }

    static boolean areTrades(String head) {
        return header(head).equals(TRADES);
    }

    private static String header(String head) {
        return head.lines().findFirst().orElse("").strip().replace("\"", "").replace('.', '_');
    }

    /** The files have no symbol, so it is the pair in their path, or else BTCUSD. */
    static String symbolOf(String path) {
        Matcher pair = PAIR.matcher(path.toUpperCase(Locale.ROOT));
        return pair.find() ? pair.group(1) + pair.group(2) : "BTCUSD";
    }

    static boolean namesPair(String path) {
        return PAIR.matcher(path.toUpperCase(Locale.ROOT)).find();
    }

    /** Adds the trades of a list to a set, and counts them as those of the venue. */
    static void readTrades(InputStream content, Set<ListedTrade> into, ShadowMarket market) throws IOException {
        NumberedLines lines = new NumberedLines(content);
        List<String> fields = List.of(TRADES.split(","));
        lines.next();
        for (String line = lines.next(); line != null; line = lines.next()) {
            try {
                String[] cells = cells(line, fields.size());
                long[] numbers = new long[cells.length - 1];
                Arrays.setAll(
                        numbers,
                        at -> NumberedLines.scaled(fields.get(at), cells[at], at == 3 || at == 4 ? DECIMALS : 0));
                int side = oneOf("side", cells[cells.length - 1], List.of("buy", "sell"));
                if (into.add(new ListedTrade(numbers[5 + side], numbers[6 - side], numbers[3], numbers[4]))) {
                    market.countVenueTrade();
                }
                if (into.size() > ShadowMarket.MAX_ORDERS) {
                    throw new IllegalArgumentException("the trade lists contain more than " + ShadowMarket.MAX_ORDERS
                            + " trades. Specify fewer files");
                }
            } catch (IllegalArgumentException damaged) {
                throw NumberedLines.damage(lines.number(), damaged);
            }
        }
    }

    /** Reads a file of orders, and returns the number of its trades. */
    long read(InputStream content) throws IOException {
        NumberedLines lines = new NumberedLines(content);
        trades = 0;
        lines.next();
        for (String line = lines.next(); line != null; line = lines.next()) {
            Row row = parse(line, lines.number());
            if (!rows.isEmpty() && row.millis != rows.getFirst().millis) {
                applyRows();
            }
            rows.add(row);
        }
        if (rows.size() > 1
                && rows.size() >= book.orderCount()
                && rows.stream().allMatch(row -> row.action == 'd' && row.size > 0)) {
            // The recorder adds these deletions when it stops. Keep the book until the next file brings its own.
            rows.forEach(_ -> market.omit(Omission.CLOSING_DELETION));
            rows.clear();
            ended = true;
        } else {
            applyRows();
        }
        return trades;
    }

    private Row parse(String line, long number) throws IOException {
        try {
            if (rows.size() > ShadowMarket.MAX_ORDERS) {
                throw new IllegalArgumentException("more than " + ShadowMarket.MAX_ORDERS + " rows have the same time");
            }
            String[] cells = cells(line, 7);
            NumberedLines.scaled("timestamp", cells[1], 0);
            return new Row(
                    number,
                    NumberedLines.scaled("id", cells[0], 0),
                    NumberedLines.scaled("exchange_timestamp", cells[2], 3) / 1_000,
                    NumberedLines.scaled("price", cells[3], DECIMALS),
                    NumberedLines.scaled("volume", cells[4], DECIMALS),
                    "nmd".charAt(oneOf("action", cells[5], List.of("created", "changed", "deleted"))),
                    oneOf("direction", cells[6], List.of("bid", "ask")) == 0);
        } catch (IllegalArgumentException damaged) {
            throw NumberedLines.damage(number, damaged);
        }
    }

    private static String[] cells(String line, int count) {
        String[] cells = line.strip().replace("\"", "").split(",", -1);
        if (cells.length != count) {
            throw new IllegalArgumentException("it must have " + count + " values, but has " + cells.length);
        }
        return cells;
    }

    private static int oneOf(String field, String value, List<String> allowed) {
        if (!allowed.contains(value)) {
            throw new IllegalArgumentException(
                    "the %s must be one of %s, but is '%.40s'".formatted(field, String.join(", ", allowed), value));
        }
        return allowed.indexOf(value);
    }

    private void applyRows() throws IOException {
        findPassing();
        int at = 0;
        while (at < rows.size()) {
            Row row = rows.get(at);
            try {
                market.at(row.millis * 1_000, TOLERANCE);
                if (ended) {
                    book.clear();
                    ended = false;
                }
                at = applyFrom(at);
            } catch (IllegalArgumentException damaged) {
                throw NumberedLines.damage(row.line, damaged);
            }
        }
        rows.clear();
    }

    /**
     * Finds the orders that are created and then deleted unchanged. They were post-only or immediate orders, and may
     * cross the book without a trade.
     */
    private void findPassing() {
        passing.clear();
        Map<Long, Row> created = new HashMap<>();
        for (Row row : rows) {
            Row first = row.action == 'n' ? created.put(row.id, row) : created.remove(row.id);
            if (row.action == 'd' && first != null && first.size == row.size && first.price == row.price) {
                passing.add(row.id);
                market.omit(Omission.FLEETING_ORDER);
            }
        }
    }

    /** Applies a row, or a taker with all its trades. Returns the index of the next row. */
    private int applyFrom(int first) {
        Row row = rows.get(first);
        List<Execution> executions = new ArrayList<>();
        int at = row.action == 'n' ? first + 1 : first;
        long left = row.size;
        boolean scored = true;
        for (; at + 1 < rows.size() && rows.get(at).id == row.id; at += 2) {
            Row own = rows.get(at);
            Row met = rows.get(at + 1);
            if (isTrade(own, met) && book.find(met.id) == null && row.action == 'n' && own.size < left) {
                // The resting order is older than the recording. Its size follows from what the taker has traded.
                book.add(met.id, met.buy, met.price, met.size + left - own.size);
                scored = false;
            }
            left = own.size;
            Order maker = book.find(met.id);
            if (maker == null || !isTrade(own, met) || met.size >= maker.size) {
                break;
            }
            scored &= listed.remove(new ListedTrade(own.id, met.id, met.price, maker.size - met.size))
                    && maker.price == met.price;
            // Bitstamp does not send every change of a price.
            book.modify(maker, met.price, maker.size);
            executions.add(new Execution(maker, maker.size - met.size));
        }
        if (executions.isEmpty()) {
            apply(row);
            return first + 1;
        }
        boolean isCancelled = at < rows.size() && rows.get(at).id == row.id && rows.get(at).action == 'd';
        take(row, rows.get(at - 2), isCancelled, executions, scored);
        for (int met = at - 1; met > first; met -= 2) {
            if (rows.get(met).action == 'd' && rows.get(met).size > 0) {
                apply(rows.get(met));
            }
        }
        return at;
    }

    private static boolean isTrade(Row own, Row met) {
        return own.action != 'n' && met.action != 'n' && own.buy != met.buy && own.price == met.price;
    }

    private void take(Row first, Row last, boolean isCancelled, List<Execution> executions, boolean scored) {
        Order former = book.find(first.id);
        if (former != null) {
            book.reduce(former, former.size);
        }
        boolean passed = book.removePassed(first.buy, last.price, executions);
        long traded = executions.stream().mapToLong(Execution::size).sum();
        boolean hasLimit = first.action == 'n' && !first.isMarket();
        boolean rests = last.action != 'd' && last.size > 0 && !first.isMarket() && !isCancelled;
        long limit = hasLimit ? first.price : last.price;
        // If a remainder will rest in the book, the taker gets only the traded size, so that it is not counted twice.
        long size = hasLimit && !rests ? Math.max(first.size, traded) : traded;
        book.take(first.buy, limit, size, executions, scored && !passed);
        trades += executions.size();
        if (rests) {
            book.add(first.id, first.buy, limit, last.size);
        } else {
            passing.add(first.id);
        }
    }

    private void apply(Row row) {
        Order order = book.find(row.id);
        if (order != null) {
            book.modify(order, row.price, row.action == 'd' ? 0 : row.size);
        } else if (!passing.contains(row.id)) {
            if (row.action == 'd' || row.size == 0) {
                market.omit(Omission.UNKNOWN_ORDER);
            } else {
                book.add(row.id, row.buy, row.isMarket() ? 0 : row.price, row.size);
            }
        }
    }
}
