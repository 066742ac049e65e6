package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.UsTrades;
import dev.bourse.data.venue.Listing;
import dev.bourse.data.venue.QuoteSequence;
import dev.bourse.data.venue.TradeSequence;
import dev.bourse.data.venue.Venue;
import dev.bourse.data.venue.VenueBook;
import dev.bourse.data.venue.VenueMarket;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import dev.bourse.gateway.backoffice.routing.venue.RouteRequest;
import dev.bourse.gateway.backoffice.routing.venue.RoutingDecision;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.http.ExactJson;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Routing with a recording of Binance, which the live adapter reads. Bourse keeps the first book. */
class RecordedVenueRoutingTest {
    private static final Listing LISTING = new Listing("BTCUSDT", new BigDecimal("0.01"), new BigDecimal("0.00001"));
    private static final RouteRequest BUY = new RouteRequest(
            true, BigDecimal.ONE, new BigDecimal("0.001"), Optional.empty(), RouteRequest.Mode.PAPER, 0);

    @Test
    void routingFollowsTheMovingVenueAndNeverPaysMoreThanEitherVenueAlone() throws IOException {
        assertRoutingFollows(recordedAsks(Files.readAllLines(UsTrades.invented("binance.txt"))));
    }

    @Test
    @Tag("long")
    void routingAlsoFollowsARealRecording() throws IOException {
        Path file = UsTrades.shared("crypto/btcusdt_spot_20240808.gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertRoutingFollows(recordedAsks(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()));
        }
    }

    private static void assertRoutingFollows(List<List<VenueQuotes.Quote>> recorded) {
        VenueQuotes bourse =
                new VenueQuotes("bourse", VenueQuotes.Access.LIVE, 0, 0, 9, List.of(), recorded.getFirst());
        Set<String> cheapest = new HashSet<>();

        for (List<VenueQuotes.Quote> asks : recorded) {
            VenueQuotes binance = new VenueQuotes("binance", VenueQuotes.Access.PAPER_ONLY, 0, 0, 10, List.of(), asks);
            RoutingDecision decision = decide(bourse, binance);

            assertThat(decision.isReproducible()).isTrue();
            assertThat(cost(decision)).isLessThanOrEqualTo(cost(decide(bourse)).min(cost(decide(binance))));
            cheapest.add(decision.children().getFirst().venue());
        }

        assertThat(cheapest).containsExactlyInAnyOrder("bourse", "binance");
    }

    private static RoutingDecision decide(VenueQuotes... venues) {
        return RoutingDecision.of(BUY, new GlobalBook(0, List.of(venues)));
    }

    private static BigDecimal cost(RoutingDecision decision) {
        FillTotals paid = decision.book().venues().stream()
                .flatMap(venue -> decision.children().stream()
                        .filter(child -> child.venue().equals(venue.venue()))
                        .map(child -> venue.fill(true, child, BUY.lot())))
                .reduce(FillTotals.NONE, FillTotals::plus);
        assertThat(paid.quantity()).isEqualByComparingTo(BUY.quantity());
        return paid.value().add(paid.fee());
    }

    /** The asks in each second. */
    private static List<List<VenueQuotes.Quote>> recordedAsks(List<String> messages) {
        Venue binance = Venue.ALL.getFirst();
        VenueMarket market = new VenueMarket(
                new Instrument(1, LISTING.symbol(), 2, 5, 1, 1, 0),
                new TradeSequence(0, 0, (first, last) -> {}),
                new QuoteSequence(() -> {}),
                new RecordCounters(RejectionListener.NONE),
                () -> Long.MAX_VALUE);
        VenueBook book = market.book();
        Map<Long, List<VenueQuotes.Quote>> asks = new TreeMap<>();
        for (String line :
                messages.stream().filter(each -> each.contains("Update")).toList()) {
            JsonValue message = JsonValue.of(ExactJson.parse(Buffer.buffer(line.substring(line.indexOf(' ')))));
            if (line.contains("lastUpdateId")) {
                market.apply(binance.snapshot(LISTING.symbol())
                        .orElseThrow()
                        .reader()
                        .apply(message));
            } else {
                binance.read(LISTING, message).forEach(market::apply);
            }
            if (book.isValid()) {
                asks.computeIfAbsent(
                        book.time() / 1_000,
                        second -> book.asks(VenueQuotes.DEPTH).stream()
                                .map(level -> new VenueQuotes.Quote(level.price(), level.size()))
                                .toList());
            }
        }
        return List.copyOf(asks.values());
    }
}
