package dev.bourse.gateway.backoffice.routing.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** One book over all venues, and the cheapest way through it. */
class RoutingDecisionTest {
    private static final long NOW = 1_000_000;

    @Test
    void theGlobalBookHasEachLevelWithItsVenueAndAge() {
        GlobalBook book =
                new GlobalBook(NOW, List.of(venue("a", 0, 300, "1@10", "2@12"), venue("b", 0, 20, "3@11", "4@12")));

        assertThat(book.levels(false, 3))
                .map(level -> level.price() + " " + level.venue() + " " + level.age())
                .containsExactly("10 a 300", "11 b 20", "12 b 20");
    }

    @Test
    void aFeeCanOutweighABetterPriceOnBothSides() {
        assertThat(route(true, 7, venue("a", 60, 0, "5@100"), venue("b", 10, 0, "5@100.4")))
                .containsExactly("b 5@100.4", "a 2@100");
        assertThat(route(false, 7, venue("a", 60, 0, "5@100"), venue("b", 10, 0, "5@99.6")))
                .containsExactly("b 5@99.6", "a 2@100");
    }

    @Test
    void aSlowVenueNeedsAPriceThatPaysForItsLatency() {
        VenueQuotes near = venue("near", 0, 0, "5@100.02");

        assertThat(route(true, 1, venue("far", 0, 199_999, "5@100"), near)).containsExactly("far 1@100");
        assertThat(route(true, 1, venue("far", 0, 200_000, "5@100"), near)).containsExactly("near 1@100.02");
    }

    @Test
    void partsOfALotAddUpAndTheLimitHolds() {
        assertThat(route(true, 9, venue("a", 0, 0, "0.6@100", "1.6@101", "0.1@102", "9@201")))
                .containsExactly("a 2@101");
    }

    @Test
    void otherChildOrdersThanTheCheapestAreNotReproducible() {
        RoutingDecision right = decide(true, 1, venue("a", 0, 0, "5@9"), venue("b", 0, 0, "5@10"));
        List<ChildOrder> dearer = List.of(new ChildOrder("b", BigDecimal.ONE, BigDecimal.TEN));

        assertThat(new RoutingDecision(right.request(), right.book(), dearer).isReproducible())
                .isFalse();
    }

    @Property(tries = 100)
    void noOtherSplitCostsLess(@ForAll long seed) {
        Random random = new Random(seed);
        VenueQuotes a = randomVenue("a", random);
        VenueQuotes b = randomVenue("b", random);

        RoutingDecision decision = decide(true, 10, a, b);

        BigDecimal paid = decision.children().stream()
                .map(child ->
                        cost(child.venue().equals("a") ? a : b, child.quantity().intValueExact()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        assertThat(paid)
                .isEqualByComparingTo(IntStream.rangeClosed(0, 10)
                        .mapToObj(atA -> cost(a, atA).add(cost(b, 10 - atA)))
                        .min(Comparator.naturalOrder())
                        .orElseThrow());
        assertThat(decision.isReproducible()).isTrue();
    }

    private static BigDecimal cost(VenueQuotes venue, int quantity) {
        FillTotals filled = venue.fill(
                true,
                new ChildOrder(venue.venue(), BigDecimal.valueOf(quantity), BigDecimal.valueOf(200)),
                BigDecimal.ONE);
        return filled.value().add(filled.fee());
    }

    private static VenueQuotes randomVenue(String name, Random random) {
        int[] prices = random.ints(10, 100, 120).sorted().toArray();
        return venue(
                name,
                random.nextInt(300),
                0,
                Arrays.stream(prices)
                        .mapToObj(price -> random.nextInt(1, 4) + "@" + price)
                        .toArray(String[]::new));
    }

    private static List<String> route(boolean buy, int quantity, VenueQuotes... venues) {
        return decide(buy, quantity, venues).children().stream()
                .map(child -> child.venue() + " " + child.quantity() + "@" + child.price())
                .toList();
    }

    private static RoutingDecision decide(boolean buy, int quantity, VenueQuotes... venues) {
        Optional<BigDecimal> limit = Optional.of(BigDecimal.valueOf(buy ? 200 : 1));
        return RoutingDecision.of(
                new RouteRequest(buy, BigDecimal.valueOf(quantity), BigDecimal.ONE, limit, RouteRequest.Mode.LIVE, 10),
                new GlobalBook(NOW, List.of(venues)));
    }

    /** A venue with the same levels on both sides, whose book is as old as its latency. */
    private static VenueQuotes venue(String name, int feeBps, long latency, String... levels) {
        List<VenueQuotes.Quote> quotes = Stream.of(levels)
                .map(level -> level.split("@", 2))
                .map(parts -> new VenueQuotes.Quote(new BigDecimal(parts[1]), new BigDecimal(parts[0])))
                .toList();
        return new VenueQuotes(name, VenueQuotes.Access.LIVE, NOW - latency, latency, feeBps, quotes, quotes);
    }
}
