package dev.bourse.reporting.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class BestPricesTest {
    private final BestPrices prices = new BestPrices();
    private final List<ReportedOrder> resting = new ArrayList<>();

    @Test
    void theBestPricesAreThoseOfTheRestingOrdersWhileTheBookFillsAndEmpties() {
        SplittableRandom random = new SplittableRandom(1);
        for (int step = 0; step < 2_000; step++) {
            if (resting.isEmpty() || random.nextInt(10) < (step < 500 ? 7 : 3)) {
                ReportedOrder order = new ReportedOrder(0, step, 1, 1, random.nextBoolean());
                order.price = random.nextLong(1, 60);
                prices.add(order);
                resting.add(order);
            } else {
                prices.remove(resting.remove(random.nextInt(resting.size())));
            }

            assertThat(prices.bid()).isEqualTo(pricesOf(true).max().orElse(0));
            assertThat(prices.ask()).isEqualTo(pricesOf(false).min().orElse(0));
        }
    }

    private LongStream pricesOf(boolean buy) {
        return resting.stream().filter(order -> order.buy == buy).mapToLong(order -> order.price);
    }
}
