package dev.bourse.market.candle;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;

final class CandleBuilderTest {
    private final CandleBuilder builder = new CandleBuilder(new long[2 * CandleBuilder.FIELDS]);

    @Test
    void twoPartsJoinToTheCandleOfAllTheirTrades() {
        builder.begin(60);
        builder.add(101, 1);
        builder.add(105, 2);
        Candle first = builder.build();
        builder.moveTo(CandleBuilder.FIELDS).begin(61);
        builder.add(99, 3);

        assertThat(first.then(builder.build()))
                .isEqualTo(new Candle(60, new Prices(101, 105, 99, 99), 6, BigInteger.valueOf(608), 3));
        assertThat(builder.moveTo(0).build()).isEqualTo(first);
    }

    @Test
    void theTurnoverIsExactBeyond64Bits() {
        BigInteger turnover = BigInteger.ZERO;
        for (int trade = 0; trade < 5; trade++) {
            builder.add(1L << 40, 1L << 22);
            turnover = turnover.add(BigInteger.ONE.shiftLeft(62));
            assertThat(builder.build().turnover()).isEqualTo(turnover);
        }

        builder.set(builder.build().refined(10));

        assertThat(builder.build().turnover()).isEqualTo(turnover.multiply(BigInteger.TEN));
    }
}
