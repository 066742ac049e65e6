package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

class MembershipIT {
    @Test
    @Timeout(120)
    void blockingWorkThatBeginsWhileTheProcessEndsIsNoError() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        try (TestNode node = TestNode.alone()) {
            startBlockingWorkUntilItIsRejected(node.node().vertx());
        } finally {
            root.detachAppender(log);
        }

        assertThat(log.list).noneMatch(line -> line.getLevel().equals(Level.ERROR));
    }

    private static void startBlockingWorkUntilItIsRejected(Vertx vertx) {
        vertx.runOnContext(run -> {
            vertx.executeBlocking(() -> true, false);
            startBlockingWorkUntilItIsRejected(vertx);
        });
    }
}
