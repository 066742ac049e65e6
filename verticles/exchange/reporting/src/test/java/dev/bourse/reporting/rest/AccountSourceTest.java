package dev.bourse.reporting.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.ClosingServer;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class AccountSourceTest {
    @Test
    void aRequestIsRepeatedIfItsConnectionIsClosed(Vertx vertx) {
        try (ClosingServer gateway = new ClosingServer(vertx, "{\"account\":7}")) {
            AccountSource source = AccountSource.of(vertx, () -> Optional.of(gateway.origin()));

            assertThat(source.account("Bearer token", OptionalInt.empty())
                            .await()
                            .getInteger("account"))
                    .isEqualTo(7);
        }
    }
}
