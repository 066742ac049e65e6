package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** The stocks of the default market. They are the same for every seed: ten for each sector, and then ten more. */
final class StandardStocks {
    private record Industry(String prefix, String title, List<String> businesses) {}

    private static final List<Industry> SECTORS = List.of(
            new Industry("AERO", "Aerospace", List.of("Aerospace", "Avionics", "Orbital")),
            new Industry("AGRI", "Agriculture", List.of("Farms", "Seeds", "Timber")),
            new Industry("AUTO", "Automotive", List.of("Motors", "Drivetrain", "Tyres")),
            new Industry("BANK", "Banks", List.of("Bancorp", "Trust", "Capital")),
            new Industry("CHEM", "Chemicals", List.of("Chemicals", "Polymers", "Coatings")),
            new Industry("ENER", "Energy", List.of("Energy", "Solar", "Grid")),
            new Industry("FOOD", "Food", List.of("Foods", "Dairy", "Beverages")),
            new Industry("MEDI", "Health care", List.of("Pharma", "Medical", "Biotech")),
            new Industry("TECH", "Technology", List.of("Systems", "Software", "Photonics")),
            new Industry("TRAN", "Transport", List.of("Freight", "Railways", "Shipping")));

    /** The lengths of the lists are primes, so that many names pass before one repeats. */
    private static final List<String> BEGINNINGS =
            List.of("Alder", "Bren", "Corv", "Dray", "Esk", "Falk", "Grend", "Hal", "Ister", "Jor", "Kelv");

    private static final List<String> ENDINGS = List.of(
            "vane", "ova", "mere", "antis", "wick", "ion", "holt", "aris", "stead", "ura", "dell", "exa", "ory");

    private static final BigDecimal CENT = new BigDecimal("0.01");
    private static final int IN_SECTOR = 10;
    private static final int IN_ROUND = 100;
    /** Only the busiest stocks have a full book with competing makers, since most of the processor time goes there. */
    private static final int FULL_BOOKS = 32;

    private static final int FULL_LEVELS = 35;
    private static final int THIN_LEVELS = 12;
    /** With this activity, the price of a stock changes in most windows of ten seconds. */
    private static final double LEAST_ACTIVITY = 0.42;

    private StandardStocks() {}

    static List<CrowdStock> first(int count) {
        if (count < 1 || count > CrowdScenario.MAX_STOCKS) {
            throw new IllegalArgumentException(
                    "the number of stocks must be from 1 to " + CrowdScenario.MAX_STOCKS + ", but is " + count);
        }
        SplittableRandom prices = new SplittableRandom(1);
        List<CrowdStock> stocks = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            Industry sector = SECTORS.get(index / IN_SECTOR % SECTORS.size());
            int number = index / IN_ROUND * IN_SECTOR + index % IN_SECTOR + 1;
            String symbol = String.format(Locale.ROOT, "%s%02d", sector.prefix(), number);
            // The ranks are shuffled, so that each sector has a busy stock.
            int rank = 1 + index * 37 % IN_ROUND + index / IN_ROUND * IN_ROUND;
            stocks.add(new CrowdStock(
                    new FlowInstrument(symbol, "USD", CENT, BigDecimal.ONE, prices.nextLong(1_000, 30_000), true),
                    pick(BEGINNINGS, index) + pick(ENDINGS, index) + " " + pick(sector.businesses(), index),
                    sector.title(),
                    activity(rank),
                    CrowdStock.VOLATILITY,
                    CrowdStock.ORDER_SIZE,
                    rank == 1 ? CrowdStock.LEVELS : rank <= FULL_BOOKS ? FULL_LEVELS : THIN_LEVELS));
        }
        return stocks;
    }

    /** Activity falls with the rank, as in real markets. The first hundred are all active stocks. */
    private static double activity(int rank) {
        return rank <= IN_ROUND
                ? LEAST_ACTIVITY + (CrowdStock.ACTIVITY - LEAST_ACTIVITY) / rank
                : 0.6 * StrictMath.pow(rank, -0.7);
    }

    private static String pick(List<String> words, int index) {
        return words.get(index % words.size());
    }
}
