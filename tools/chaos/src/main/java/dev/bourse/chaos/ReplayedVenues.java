package dev.bourse.chaos;

import dev.bourse.chaos.venue.ReplayVenue;
import dev.bourse.chaos.venue.Tape;
import dev.bourse.chaos.venue.VenueApi;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Binance, Coinbase and Kraken on loopback, which send trades and books in real time in place of the file of ticks. */
final class ReplayedVenues implements TestEnvironment {
    /** Time to generate the tapes before their first messages are due. */
    private static final long LEAD_MILLIS = 3_000;

    private static final long STEP_MILLIS = 10;

    private final Vertx vertx = Vertx.vertx();
    private final List<ReplayVenue> venues = Stream.of(VenueApi.values())
            .map(dialect ->
                    ReplayVenue.start(vertx, Tape.generated(dialect, 0, 0)).await())
            .toList();

    @Override
    public List<String> prepareFeed(TickFile ticks, Path file) {
        return ReplayVenue.settings(venues).entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    /** The ticks have the time of day, because the watermark of a live feed follows the clock. */
    @Override
    public void startFeed(int seconds) {
        long start = Clock.SYSTEM.millis() + LEAD_MILLIS;
        for (ReplayVenue venue : venues) {
            venue.load(Tape.generated(venue.tape().dialect(), seconds * Tape.TRADES_A_SECOND, start));
            vertx.setPeriodic(STEP_MILLIS, due -> venue.playUntil(Clock.SYSTEM.millis()));
        }
    }

    @Override
    public ExpectedResult expectedResult(Path file, Path folder) throws IOException {
        Stream<String> rows = venues.stream()
                .flatMap(venue -> rows(venue.tape()).stream())
                .sorted(Comparator.comparing(row -> row.substring(0, row.indexOf(','))));
        Path sent = Files.write(
                file,
                Stream.concat(Stream.of("timestamp,symbol,kind,price,size,side"), rows)
                        .toList());
        return ExpectedResult.of(sent, folder, Optional.empty());
    }

    @Override
    public void close() {
        vertx.close();
    }

    /** Each trade, and a quote for each change of the best levels. */
    private static List<String> rows(Tape tape) {
        List<String> rows = new ArrayList<>();
        Tape.Change book = tape.book();
        List<String> quoted = List.of();
        for (Tape.Entry entry : tape.entries()) {
            String head = entry.time() + "," + tape.dialect().symbol + ",";
            Tape.Fill fill = entry.fill();
            if (fill != null) {
                rows.add(head + "trade," + fill.price() + "," + fill.size() + (fill.buy() ? ",buy" : ",sell"));
            } else if (entry.change() != null) {
                book = book.then(List.of(entry.change()));
                List<String> best = List.of(
                        "bid," + book.bids().firstKey() + ","
                                + book.bids().firstEntry().getValue(),
                        "ask," + book.asks().firstKey() + ","
                                + book.asks().firstEntry().getValue());
                if (!best.equals(quoted)) {
                    best.forEach(side -> rows.add(head + side + ","));
                }
                quoted = best;
            }
        }
        return rows;
    }
}
