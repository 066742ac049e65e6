package dev.bourse.gateway.backoffice.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.ClosingServer;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class AnalysisBooksTest {
    @Test
    void aRequestIsRepeatedIfItsConnectionIsClosed(Vertx vertx) {
        try (ClosingServer web = new ClosingServer(vertx, "{\"books\":[{}]}")) {
            AnalysisBooks books = AnalysisBooks.ofWeb(vertx, web.origin(), Duration.ofMinutes(1));

            assertThat(books.of("ACME").await()).hasSize(1);
        }
    }
}
