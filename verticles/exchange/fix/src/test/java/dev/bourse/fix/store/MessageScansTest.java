package dev.bourse.fix.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.SessionChangedEncoder;
import dev.bourse.exchange.protocol.SessionDataEncoder;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.fix.FixText;
import dev.bourse.fix.ManualLoop;
import dev.bourse.fix.message.FixFrames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import quickfix.SessionID;

/** Users compete for the four scans. Each asks for three messages, which come as three pages. */
class MessageScansTest {
    private static final int SESSION = 7;
    private static final int PAGES = 3;
    private static final Duration SLOWLY = Duration.ofSeconds(6);

    private final ManualLoop loop = new ManualLoop();
    private final MessageScans scans = new MessageScans(loop.context(), new Exchange());
    /** The page that each user has got and not read yet. */
    private final Map<String, Promise<Void>> unread = new HashMap<>();

    @Test
    void aClientThatIsSlowOverSeveralPagesLosesItsScanToAUserWhoWaits() {
        Future<Boolean> slow = ask("eve");
        List.of("ben", "cleo", "dan", "ann").forEach(this::ask);

        read("eve", 1, SLOWLY);
        assertThat(unread).containsOnlyKeys("eve", "ben", "cleo", "dan");
        read("eve", 1, SLOWLY);

        assertThat(unread).containsOnlyKeys("ben", "cleo", "dan", "ann");
        assertThat(slow.cause()).hasMessage("the client is reading too slowly");
    }

    @Test
    void aSlowClientKeepsItsScanIfOnlyItsOwnUserWaits() {
        Future<Boolean> slow = ask("eve");
        ask("eve");

        read("eve", PAGES, SLOWLY);

        assertThat(slow.result()).isTrue();
    }

    @Test
    void theOtherSessionsOfAUserWhoHasHadAScanWaitBehindOtherUsers() {
        List.of("eve", "ben", "cleo", "dan", "eve", "ann").forEach(this::ask);

        read("eve", PAGES, Duration.ZERO);
        assertThat(unread).containsOnlyKeys("ben", "cleo", "dan", "ann");

        read("ann", PAGES, Duration.ZERO);
        assertThat(unread).containsOnlyKeys("ben", "cleo", "dan", "eve");
    }

    private Future<Boolean> ask(String user) {
        MessageScans.Wanted wanted = new MessageScans.Wanted(
                user, SESSION, 1, 1, PAGES + 1, Long.MAX_VALUE, page -> Future.future(read -> unread.put(user, read)));
        Future<Boolean> done = scans.read(wanted, List.of(new SentMessages.Mark(1, 0, 0)));
        loop.run();
        return done;
    }

    private void read(String user, int pages, Duration each) {
        for (int page = 0; page < pages; page++) {
            loop.pass(each);
            Objects.requireNonNull(unread.remove(user), user).complete();
            loop.run();
        }
    }

    private final class Exchange implements FollowedOutputs.Source {
        @Override
        public FollowedOutputs open(long from) {
            return new OneEntryAPoll();
        }

        @Override
        public ClientRuntime runtime() {
            return loop;
        }
    }

    private static final class OneEntryAPoll implements FollowedOutputs {
        private final UnsafeBuffer output = new UnsafeBuffer(new byte[512]);
        private int sent;

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            String message =
                    new FixFrames(new SessionID("FIX.4.4", "BOURSE", "CLIENT")).frame(FixText.body("35=B"), ++sent, 0);
            byte[] published =
                    new SentMessages.Batch(1, sent + 1, message.getBytes(StandardCharsets.ISO_8859_1)).published();
            output.setMemory(0, output.capacity(), (byte) 0);
            new SessionDataEncoder()
                    .wrapAndApplyHeader(output, 0, new MessageHeaderEncoder())
                    .sessionId(SESSION)
                    .words((short) Math.ceilDiv(published.length, Long.BYTES))
                    .published(Flag.YES)
                    .first(Flag.YES);
            output.putBytes(MessageHeaderEncoder.ENCODED_LENGTH + SessionDataEncoder.dataEncodingOffset(), published);
            consumer.onOutput(2L * sent - 1, output, 0, output.capacity());
            new SessionChangedEncoder()
                    .wrapAndApplyHeader(output, 0, new MessageHeaderEncoder())
                    .sessionId(SESSION)
                    .result(SessionResult.STORED);
            consumer.onOutput(2L * sent, output, 0, output.capacity());
            return 2;
        }

        @Override
        public long time() {
            return 0;
        }

        @Override
        public String state() {
            return "reading";
        }

        @Override
        public void close() {}
    }
}
