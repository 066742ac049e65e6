package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SessionFollowerTest {
    @Test
    void updatesTheReaderOnAnEventLoopEvenIfTheGatewayRespondsOnAnotherThread(Vertx vertx) {

        Promise<SessionSource.Statement> response = Promise.promise();
        CompletableFuture<Boolean> onEventLoop = new CompletableFuture<>();
        SessionFollower.start(vertx, number -> response.future(), new SessionReader(Optional.empty()), Clock.SYSTEM);

        response.complete((reader, now) -> onEventLoop.complete(Context.isOnEventLoopThread()));

        assertThat(onEventLoop.join()).isTrue();
    }
}
