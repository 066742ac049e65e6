package dev.bourse.binance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.trading.BinanceIds;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.launch.Application;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BinanceProtocolTest {
    @Test
    void onlyAnInternalProblemBecomesStatus500() {
        assertThat(ErrorCode.values())
                .filteredOn(code -> BinanceError.from(Problem.of(code)).status() == 500)
                .containsExactly(ErrorCode.INTERNAL);
    }

    @Test
    void idsStayExactInJavaScriptOnTheLastTimeline() {
        assertThat(BinanceIds.orderId(Long.MAX_VALUE) + 1).isLessThan(1L << 53);
        assertThat(new Timeline(Timeline.MAX_NUMBER, Long.MAX_VALUE, 1).idOf(1L << 40))
                .isLessThan(1L << 53);
    }

    @Test
    void thePageListsEachOperation() {
        assertThat(Application.root().resolve("docs/reference/protocol/binance.md"))
                .content(StandardCharsets.UTF_8)
                .contains(Stream.of(BinanceOperation.values())
                        .flatMap(operation -> Stream.of(operation.route().replace("/api/v3/", ""), operation.method()))
                        .filter(name -> !name.isEmpty())
                        .map(name -> "`" + name + "`")
                        .toList());
    }
}
