package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.fix.FixText;
import dev.bourse.fix.ManualLoop;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.session.DurableSession;
import dev.bourse.fix.session.OutputFeed;
import dev.bourse.fix.store.ExchangeLink;
import dev.bourse.fix.store.SessionClaim;
import dev.bourse.fix.store.SessionLog;
import dev.bourse.fix.store.SessionPosition;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import quickfix.SessionID;

/** What a session writes to the log of the real core, and what the next process finds there. */
class SessionInLogTest {
    private static final FixFrames FRAMES = new FixFrames(new SessionID("FIX.4.4", "BOURSE", "CLIENT"));

    private final SimulatedFixSession venue = new SimulatedFixSession();
    private final ManualLoop loop = new ManualLoop();
    private boolean onlyReserveIsFree;

    @Test
    void aSessionThatOnlyWaitsDoesNotGrowInTheCore() {
        DurableSession session = new FixProcess().session;
        int checkpoints = 0;

        for (int round = 0; round < 500; round++) {
            checkpoints += writesCheckpoint(session) ? 1 : 0;
            assertThat(keptBytes()).isLessThan(8_192);
        }

        assertThat(checkpoints).isLessThan(50);
    }

    @Test
    void eachLogonBeginsWithACheckpointWhichTheCoreTakesEvenIfTheUsersMemoryIsFull() {
        writesCheckpoint(new FixProcess().session);

        DurableSession next = new FixProcess().session;

        assertThat(writesCheckpoint(next)).isTrue();
        assertThat(writesCheckpoint(next)).isFalse();
    }

    @Test
    void theNumbersThatARestoreSkipsDoNotHideAnUnconfirmedMessageFromAReset() {
        DurableSession before = new FixProcess().session;
        before.send(FixText.body("35=B|148=unconfirmed"));
        writesCheckpoint(before);
        venue.backUpExchange().run();

        DurableSession after = new FixProcess().session;
        List<String> unconfirmed = new ArrayList<>();
        after.unconfirmedMessages(page -> {
            unconfirmed.addAll(page);
            return Future.succeededFuture();
        });

        assertThat(after.stored().nextSent()).isGreaterThan(1_000_000);
        assertThat(unconfirmed).singleElement().asString().contains("148=unconfirmed");
    }

    @Test
    void aCancelTakesAllPartsOfItsEntryThroughTheReserve() {
        long order = venue.buyElsewhere(1);
        DurableSession session = new FixProcess().session;
        writesCheckpoint(session);
        venue.reporter = session.orders();
        onlyReserveIsFree = true;
        session.send(FixText.body("35=B|148=" + "This message shares the entry. ".repeat(10)));

        venue.receive("35=F|11=cancel|41=NONE|37=" + order);
        session.store();
        loop.run();

        assertThat(session.stored().entry()).isEqualTo(2);
        assertThat(venue.model().order(order).orElseThrow().status()).hasToString("CANCELLED");
    }

    @Test
    void anUpgradedExchangeThatNeverHadSessionsInPostgresNeedsNoImport() {
        venue.awaitImport(/* hadSessions= */ false);

        assertThat(writesCheckpoint(new FixProcess().session)).isTrue();
    }

    @Test
    void sessionsThatAreStillInPostgresAreNotReplacedByNewOnes() {
        venue.awaitImport(/* hadSessions= */ true);

        assertThatThrownBy(FixProcess::new).hasMessageContaining("The operator has not imported the FIX sessions yet");
    }

    private boolean writesCheckpoint(DurableSession session) {
        session.checkpoint();
        loop.run();
        return session.stored().checkpointEntry() == session.stored().entry();
    }

    private int keptBytes() {
        return Long.BYTES
                * new SessionChangedDecoder()
                        .wrapAndApplyHeader(venue.outputs.getLast(), 0, new MessageHeaderDecoder())
                        .kept();
    }

    /** A new process that has taken the session. */
    private final class FixProcess implements Exchange, DurableSession.Peer {
        final DurableSession session;

        private final Context context = loop.context();
        private final ExchangeService service;

        FixProcess() {
            Clock clock = () -> venue.nowMillis * 1_000_000;
            Duration hour = Duration.ofHours(1);
            ExchangeService.Limits limits = new ExchangeService.Limits(100, hour, new ReadModel.Bounds(100, 100));
            try (PrometheusTelemetry telemetry = new PrometheusTelemetry()) {
                service = new ExchangeService(context, context.owner(), this, limits, telemetry);
                ExchangeLink link = new ExchangeLink(context, service, this, from -> {
                    throw new AssertionError("no test needs old outputs");
                });
                DurableSession.Host host = new DurableSession.Host(link, new OutputFeed(link), hour, clock);
                Future<SessionClaim> claim = new SessionLog(link, hour, clock, telemetry).claim(user(), "session", 1);
                loop.run();
                assertThat(claim.cause()).isNull();
                session = new DurableSession(host, claim.result(), this, venue, /* dropCopy= */ false);
            }
            Future<Void> recovered = session.recover();
            loop.run();
            assertThat(recovered.succeeded()).isTrue();
        }

        @Override
        public Future<CommittedAnswer> submit(byte[] command) {
            int before = venue.outputs.size();
            offer(List.of(command));
            ByteArrayOutputStream messages = new ByteArrayOutputStream();
            venue.outputs.stream().skip(before).forEach(output -> messages.writeBytes(output.byteArray()));
            return Future.succeededFuture(
                    new CommittedAnswer(1, before + 1L, venue.outputs.size() - before, messages.toByteArray(), true));
        }

        @Override
        public boolean offer(List<byte[]> commands) {
            if (onlyReserveIsFree && !Commands.cancels(commands.getLast())) {
                return false;
            }
            venue.apply(commands);
            context.runOnContext(later -> readOutputs());
            return true;
        }

        private void readOutputs() {
            for (int read = (int) service.model().applied(); read < venue.outputs.size(); read++) {
                UnsafeBuffer output = venue.outputs.get(read);
                service.onOutput(read + 1L, output, 0, output.capacity());
            }
        }

        @Override
        public Future<List<CommittedAnswer>> submitTogether(List<byte[]> commands) {
            throw new AssertionError("a session only offers groups");
        }

        @Override
        public String user() {
            return "ann";
        }

        @Override
        public String frame(FixBody message, int number) {
            return FRAMES.frame(message, number, venue.nowMillis);
        }

        @Override
        public String transmit(FixBody message) {
            String text = frame(message, session.journal().getNextSenderMsgSeqNum());
            session.journal().incrNextSenderMsgSeqNum();
            return text;
        }

        @Override
        public void onStored(SessionPosition position) {}

        @Override
        public void onCaughtUp() {}

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public void logOut(String why) {
            throw new AssertionError(why);
        }

        @Override
        public void onLost(String why) {
            throw new AssertionError(why);
        }
    }
}
