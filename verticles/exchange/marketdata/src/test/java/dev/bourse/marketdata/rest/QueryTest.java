package dev.bourse.marketdata.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.ApiRequest;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cost of requests for books. */
class QueryTest {
    @ParameterizedTest
    @CsvSource({"1, 600, 50, 100", "1, 75, 50, 12", "1, , , 1", ", 600, 50, 0", "1, -600, 50, 0", "1, many, 50, 0"})
    void pastBooksCostByTheirLevels(
            @Nullable String endTime, @Nullable String limit, @Nullable String depth, int cost) {
        Map<String, @Nullable Object> parameters = new HashMap<>();
        parameters.put("endTime", endTime);
        parameters.put("limit", limit);
        parameters.put("depth", depth);

        assertThat(new Query(new ApiRequest(parameters)).extraRequests()).isEqualTo(cost);
    }
}
