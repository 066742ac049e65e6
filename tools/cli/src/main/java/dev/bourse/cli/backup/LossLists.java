package dev.bourse.cli.backup;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.market.csv.Csv;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.PrivateFiles;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes what a restore loses: each change into {@code changes.csv}, and their sums into {@code accounts.csv}. It takes
 * lots, ticks and smallest units, and writes decimals. Not thread-safe. Methods block.
 */
final class LossLists implements Closeable {
    static final String CHANGES = "changes.csv";
    static final String ACCOUNTS = "accounts.csv";

    private static final int SHOWN = 20;

    private final Map<Integer, Asset> assets = new HashMap<>();
    private final Map<Integer, Instrument> instruments = new HashMap<>();
    private final SortedMap<Integer, Sums> accounts = new TreeMap<>();
    private final Path folder;
    private @Nullable PrintWriter changes;
    private long count;

    /** The output of a change, and its account, which is negative if it has none. */
    record Change(long sequence, long time, int account) {}

    /** A quantity in lots at a price in the ticks of an output. The price is 0 for none. */
    record PricedQuantity(int instrument, boolean buy, long lots, long ticks, long output) {}

    private record Asset(String symbol, int decimals) {
        BigDecimal amount(long units) {
            return BigDecimal.valueOf(units, decimals);
        }
    }

    /** @param tick before its division by a tick divisor */
    private record Instrument(String symbol, int base, int quote, BigDecimal lot, BigDecimal tick) {}

    private final Map<Integer, NavigableMap<Long, Integer>> divisors = new HashMap<>();

    /** What an account has lost. */
    private static final class Sums {
        /** By the number of the asset, which a new symbol does not change. */
        final Map<Integer, BigDecimal> balances = new HashMap<>();

        long orders;
        long executions;
        long transfers;
        long others;
    }

    LossLists(Path folder) throws IOException {
        this.folder = folder;
        Files.deleteIfExists(folder.resolve(CHANGES));
        Files.deleteIfExists(folder.resolve(ACCOUNTS));
    }

    void asset(int id, String symbol, int decimals) {
        assets.put(id, new Asset(symbol, decimals));
    }

    /** @param lotAndTick smallest units of the base asset in a lot, and those of the quote asset in a tick */
    void instrument(int id, String symbol, int baseId, int quoteId, long[] lotAndTick) {
        Asset base = asset(baseId);
        Asset quote = asset(quoteId);
        BigDecimal lot = base.amount(lotAndTick[0]);
        BigDecimal tick = quote.amount(lotAndTick[1]).divide(lot, MathContext.DECIMAL128);
        instruments.put(id, new Instrument(symbol, baseId, quoteId, lot, tick));
    }

    /** Later changes have the new symbol, and so do the sums. */
    void rename(int instrument, String symbol, boolean withAsset) {
        Instrument of = instrument(instrument);
        instruments.put(instrument, new Instrument(symbol, of.base(), of.quote(), of.lot(), of.tick()));
        if (withAsset) {
            asset(of.base(), symbol, asset(of.base()).decimals());
        }
    }

    /** Sets the tick divisor of an instrument from an output on. Output 0 stands for the listing. */
    void divisor(int instrument, long output, int divisor) {
        divisorsOf(instrument).put(output, Math.max(1, divisor));
    }

    private NavigableMap<Long, Integer> divisorsOf(int instrument) {
        return divisors.computeIfAbsent(instrument, id -> new TreeMap<>(Map.of(0L, 1)));
    }

    void order(Change change, long id, PricedQuantity deal) {
        sums(change).orders++;
        write(change, "order", id, deal, "");
    }

    /** Lists a lost cancel. Its order is open again after the restore, unless the order was lost too. */
    void cancel(Change change, long id, PricedQuantity deal) {
        sums(change).others++;
        write(change, "cancel", id, deal, "");
    }

    /** Value and fee are in smallest units of the quote asset, and the base fee in those of the base asset. */
    void execution(Change change, long id, PricedQuantity deal, long value, long fee, long baseFee) {
        Instrument instrument = instrument(deal.instrument());
        BigDecimal quantity = instrument.lot().multiply(BigDecimal.valueOf(deal.lots()));
        Asset quote = asset(instrument.quote());
        Sums sums = sums(change);
        sums.executions++;
        sums.balances.merge(instrument.base(), deal.buy() ? quantity : quantity.negate(), BigDecimal::add);
        add(change.account(), instrument.quote(), (deal.buy() ? -value : value) - fee);
        add(Accounts.EXCHANGE, instrument.quote(), fee);
        String details = "value=" + text(quote.amount(value)) + " fee=" + text(quote.amount(fee));
        if (baseFee != 0) {
            add(change.account(), instrument.base(), -baseFee);
            add(Accounts.EXCHANGE, instrument.base(), baseFee);
            details += " baseFee=" + text(asset(instrument.base()).amount(baseFee));
        }
        write(change, "execution", id, deal, details);
    }

    /** @param units negative for a withdrawal. The balance changes with the state {@code paid} */
    void transfer(Change change, long id, int assetId, long units, String state, String reference) {
        Asset asset = asset(assetId);
        sums(change).transfers++;
        if (state.equals("paid")) {
            add(change.account(), assetId, units);
        }
        String kind = units < 0 ? "withdrawal" : "deposit";
        String details = "state=" + state + " reference=" + reference;
        write(
                change,
                Stream.of(kind, id, asset.symbol(), "", text(asset.amount(units).abs()), "", details));
    }

    /** Adds smallest units of an asset to the lost change of a balance. */
    void add(int account, int assetId, long units) {
        if (units != 0) {
            sums(account).balances.merge(assetId, asset(assetId).amount(units), BigDecimal::add);
        }
    }

    /** Any other change, with the name and the fields of its output. */
    void other(Change change, String kind, String details) {
        if (change.account() >= 0) {
            sums(change).others++;
        }
        write(change, Stream.of(kind, "", "", "", "", "", details));
    }

    long count() {
        return count;
    }

    /** Writes the sums, and prints those of the first accounts. */
    void finish(PrintWriter out) throws IOException {
        if (count == 0) {
            return;
        }
        try (PrintWriter file = open(ACCOUNTS)) {
            file.println("account,orders,executions,transfers,others,balances");
            accounts.forEach((account, sums) -> file.println(Csv.row(
                    Stream.of(account, sums.orders, sums.executions, sums.transfers, sums.others, balances(sums)))));
            if (file.checkError() || changes().checkError()) {
                throw new IOException(
                        "cannot write the loss reports to " + folder + ", choose another directory with --losses");
            }
        }
        String row = "%9s %8s %11s %10s %7s  %s%n";
        if (!accounts.isEmpty()) {
            out.printf(row, "account", "orders", "executions", "transfers", "others", "lost balance change");
        }
        accounts.entrySet().stream().limit(SHOWN).forEach(entry -> {
            Sums sums = entry.getValue();
            out.printf(row, entry.getKey(), sums.orders, sums.executions, sums.transfers, sums.others, balances(sums));
        });
        out.println("All " + accounts.size() + " accounts are in " + folder.resolve(ACCOUNTS) + ", and all " + count
                + " changes in " + folder.resolve(CHANGES) + ".");
    }

    @Override
    public void close() {
        if (changes != null) {
            changes.close();
        }
    }

    /** There are no files unless something is lost. */
    private PrintWriter changes() {
        if (changes == null) {
            try {
                changes = open(CHANGES);
            } catch (IOException unwritable) {
                throw new StartFailure(
                        FileFailures.message(unwritable) + ", choose another directory with --losses", unwritable);
            }
            changes.println("account,sequence,time,kind,id,symbol,side,quantity,price,details");
        }
        return changes;
    }

    private String balances(Sums sums) {
        return sums.balances.entrySet().stream()
                .filter(change -> change.getValue().signum() != 0)
                .map(change -> asset(change.getKey()).symbol()
                        + (change.getValue().signum() > 0 ? " +" : " ")
                        + text(change.getValue()))
                .sorted()
                .collect(Collectors.joining("; "));
    }

    private void write(Change change, String kind, long id, PricedQuantity deal, String details) {
        Instrument of = instrument(deal.instrument());
        String quantity = text(of.lot().multiply(BigDecimal.valueOf(deal.lots())));
        int divisor = divisorsOf(deal.instrument())
                .headMap(deal.output(), true)
                .lastEntry()
                .getValue();
        BigDecimal tick = of.tick().divide(BigDecimal.valueOf(divisor), MathContext.DECIMAL128);
        String price = deal.ticks() == 0 ? "" : text(tick.multiply(BigDecimal.valueOf(deal.ticks())));
        write(change, Stream.of(kind, id, of.symbol(), deal.buy() ? "buy" : "sell", quantity, price, details));
    }

    private void write(Change change, Stream<Object> cells) {
        Instant time = Instant.EPOCH.plus(change.time(), ChronoUnit.MICROS);
        Stream<Object> first = Stream.of(change.account() < 0 ? "" : change.account(), change.sequence(), time);
        changes().println(Csv.row(Stream.concat(first, cells)));
        count++;
    }

    private Sums sums(Change change) {
        return sums(change.account());
    }

    private Sums sums(int account) {
        return accounts.computeIfAbsent(account, added -> new Sums());
    }

    private Asset asset(int id) {
        return Objects.requireNonNull(assets.get(id), "an output refers to an asset that was never added");
    }

    private Instrument instrument(int id) {
        return Objects.requireNonNull(instruments.get(id), "an output refers to an unknown instrument");
    }

    private static String text(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private PrintWriter open(String name) throws IOException {
        Path file = PrivateCopy.parentOf(folder.resolve(name)).resolve(name);
        FileChannel channel = PrivateFiles.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        return new PrintWriter(new BufferedWriter(Channels.newWriter(channel, StandardCharsets.UTF_8)));
    }
}
