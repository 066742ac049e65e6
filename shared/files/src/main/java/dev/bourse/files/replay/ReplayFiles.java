package dev.bourse.files.replay;

import dev.bourse.files.DbnReader;
import dev.bourse.files.FileDay;
import dev.bourse.files.FileOptions;
import dev.bourse.files.LobsterReader;
import dev.bourse.files.ReadListener;
import dev.bourse.files.SourceFile;
import dev.bourse.files.format.ItchMessage;
import dev.bourse.files.format.TickFormat;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes a recorded market of files. The format and the compression of each are found from its content. All files are
 * read and checked at once, so a replay never meets damage.
 */
public final class ReplayFiles {
    private static final String FORMATS = "ITCH 5.0, LOBSTER, DBN, Bitstamp order events or Binance messages";

    private final FileOptions options;
    private final SpooledRecording recording;
    private final ShadowMarket market;
    private final BinanceEvents binance;
    private final Map<String, BitstampEvents> bitstamp = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<BitstampEvents.ListedTrade> listedTrades = new HashSet<>();
    private boolean hasTradeList;
    private boolean needsDate;
    private boolean needsSymbol;

    private ReplayFiles(Set<String> symbols, FileOptions options, SpooledRecording recording) {
        this.options = options;
        this.recording = recording;
        this.market = new ShadowMarket(symbols, recording::add);
        this.binance = new BinanceEvents(market);
    }

    /** Reads with the default options. */
    public static MarketRecording open(List<Path> paths, Set<String> symbols) throws IOException {
        return open(paths, symbols, FileOptions.from(Settings.of(Map.of())));
    }

    /**
     * Reads files, folders and zip archives. The files of one instrument must come in the order of their times.
     *
     * @param symbols the instruments to keep, or none for all
     * @param options only the symbol, the date, the zone and the compression ratio are used
     * @throws IOException with the file, the line or record, and the reason, if a file is damaged or is not a recording
     */
    public static MarketRecording open(List<Path> paths, Set<String> symbols, FileOptions options) throws IOException {
        SpooledRecording recording = new SpooledRecording();
        try {
            new ReplayFiles(symbols, options, recording).read(paths, symbols);
            return recording;
        } catch (IOException | RuntimeException failure) {
            recording.close();
            throw failure;
        }
    }

    private void read(List<Path> paths, Set<String> symbols) throws IOException {
        ReadListener listener = new ReadListener() {
            @Override
            public void understood(String file, List<String> how) {
                notes.add(file + ": " + String.join(", ", how) + ".");
            }
        };
        for (Path path : paths) {
            // The orders of Bitstamp are compared with its lists of trades, wherever these are among the files.
            SourceFile.forEach(path, options.maxRatio(), new ReadListener() {}, file -> {
                if (BitstampEvents.areTrades(file.headText())) {
                    readFile(file, content -> readBitstampTrades(file, content));
                }
            });
        }
        for (Path path : paths) {
            SourceFile.forEach(path, options.maxRatio(), listener, file -> {
                if (!BitstampEvents.areTrades(file.headText())) {
                    readFile(file, content -> readContent(file, content));
                }
            });
        }
        if (options.hints().date().isPresent() && !needsDate) {
            throw new IOException(
                    "--date applies only to ITCH and LOBSTER. This recording's timestamps already include dates");
        }
        if (options.hints().symbol().isPresent() && !needsSymbol) {
            throw new IOException(
                    "--symbol applies only to Bitstamp and LOBSTER. Use --symbols to select from this recording");
        }
        recording.finish(market, notes);
        Set<String> missing = new TreeSet<>(symbols);
        recording.listings().forEach(listing -> missing.remove(listing.symbol()));
        if (!missing.isEmpty()) {
            throw new IOException("--symbols: the recording has no orders for " + String.join(", ", missing)
                    + (market.passedOver().isEmpty()
                            ? ""
                            : ". Its symbols include " + String.join(", ", market.passedOver())));
        }
        if (recording.listings().isEmpty()) {
            throw new IOException(
                    String.join(" ", recording.notes()) + " The recording therefore has no orders to replay.");
        }
    }

    /** Reads the content of a file, and returns a description of its format. */
    private interface ContentReader {
        String read(InputStream content) throws IOException;
    }

    private void readFile(SourceFile file, ContentReader reader) throws IOException {
        market.beginFile();
        try (InputStream content = file.open()) {
            notes.add(file.name() + ": " + reader.read(content) + ".");
            recording.endFile();
        } catch (IOException | IllegalArgumentException | UncheckedIOException unreadable) {
            String reason = FileFailures.message(unreadable);
            boolean hasPlace = reason.matches("(?s)(line|record|message) \\d.*");
            throw new IOException(file.name() + (hasPlace ? ", " : ": ") + reason, unreadable);
        }
    }

    private String readContent(SourceFile file, InputStream content) throws IOException {
        String head = file.headText();
        if (DbnReader.begins(file.head())) {
            DbnReader dbn = new DbnReader(content);
            new DbnEvents(market, dbn).read();
            return dbn.toString();
        }
        if (ItchMessage.begins(file.head())) {
            new ItchEvents(market, midnight(file)).read(content);
            return TickFormat.ITCH.toString();
        }
        if (BitstampEvents.areOrders(head)) {
            return readBitstamp(file, content);
        }
        if (BinanceEvents.begins(head)) {
            binance.read(content);
            return "Binance messages, by price level";
        }
        if (LobsterReader.begins(head)) {
            return readLobster(file);
        }
        Optional<String> messages = LobsterReader.messagesOf(file.ownName());
        if (messages.isPresent() && file.hasNeighbour(messages.get())) {
            return "LOBSTER levels, which are read only together with " + messages.get();
        }
        if (messages.isPresent()) {
            throw new IOException(
                    "it contains LOBSTER levels, but " + messages.get() + " is not in the same directory");
        }
        throw new IOException(
                head.isEmpty() ? "the file is empty" : "it is not an order book recording. Expected " + FORMATS);
    }

    private String readBitstamp(SourceFile file, InputStream content) throws IOException {
        String symbol = symbolOr(BitstampEvents.symbolOf(file.name()));
        if (!market.wants(symbol)) {
            return "skipped, because it contains " + symbol;
        }
        long trades = bitstamp.computeIfAbsent(symbol, _ -> new BitstampEvents(market, symbol, listedTrades))
                .read(content);
        return String.format(Locale.ROOT, "Bitstamp order events, as %s, which show %,d trades", symbol, trades)
                + (hasTradeList ? "" : ". Add the trade list to get a score");
    }

    private String readBitstampTrades(SourceFile file, InputStream content) throws IOException {
        String symbol = symbolOr(BitstampEvents.symbolOf(file.name()));
        if (BitstampEvents.namesPair(file.name()) && !market.wants(symbol)) {
            return "skipped, because it contains " + symbol;
        }
        hasTradeList = true;
        BitstampEvents.readTrades(content, listedTrades, market);
        return "Bitstamp trade list, which is not replayed";
    }

    private String readLobster(SourceFile file) throws IOException {
        String symbol = symbolOr(file.ownName().split("[_.]", -1)[0].toUpperCase(Locale.ROOT));
        if (!market.wants(symbol)) {
            return "skipped, because it contains " + symbol;
        }
        try (LobsterReader lobster = LobsterReader.open(file)) {
            new LobsterEvents(market, symbol, lobster).read(midnight(file));
            return LobsterReader.bookOf(file).isPresent()
                    ? "LOBSTER messages"
                    : "LOBSTER messages without their orderbook file, so the book may be incomplete";
        }
    }

    private String symbolOr(String fromName) {
        needsSymbol = true;
        return options.hints().symbol().orElse(fromName);
    }

    /** In microseconds since 1970. */
    private long midnight(SourceFile file) throws IOException {
        needsDate = true;
        return FileDay.of(file, options.hints()).midnight().toEpochMilli() * 1_000;
    }
}
