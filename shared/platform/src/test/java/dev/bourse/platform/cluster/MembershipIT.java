package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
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

    /** Hazelcast freezes a cluster that is about to merge into another one, and then rejects new members. */
    @Test
    @Timeout(120)
    void aProcessThatIsRejectedByAFrozenClusterJoinsOnItsNextAttempt() {
        TestNode.TestCluster cluster = TestNode.cluster();
        Logger logger = (Logger) LoggerFactory.getLogger(Membership.class);
        try (TestNode first = cluster.start("test")) {
            Cluster members = first.node().hazelcast().getCluster();
            AppenderBase<ILoggingEvent> unfreezeOnRetry = new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    members.changeClusterState(ClusterState.ACTIVE);
                }
            };
            members.changeClusterState(ClusterState.FROZEN);
            unfreezeOnRetry.start();
            logger.addAppender(unfreezeOnRetry);

            try (TestNode second = cluster.start("test")) {
                assertThat(second.node().hazelcast().getCluster().getMembers()).hasSize(2);
            } finally {
                logger.detachAppender(unfreezeOnRetry);
            }
        }
    }

    private static void startBlockingWorkUntilItIsRejected(Vertx vertx) {
        vertx.runOnContext(run -> {
            vertx.executeBlocking(() -> true, false);
            startBlockingWorkUntilItIsRejected(vertx);
        });
    }
}
