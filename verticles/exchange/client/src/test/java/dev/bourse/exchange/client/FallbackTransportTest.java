package dev.bourse.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.exceptions.AeronException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Node 0 is the leader. */
class FallbackTransportTest implements SequencerTransport.Listener {
    private static final long STEP = TimeUnit.MILLISECONDS.toNanos(100);

    private final List<String> events = new ArrayList<>();
    private final Way direct = new Way("direct");
    private final List<Way> relays = List.of(new Way("relay 0"), new Way("relay 1"), new Way("relay 2"));
    private long now;
    private final FallbackTransport transport = new FallbackTransport(direct, List.copyOf(relays), () -> now);

    @Test
    void noRelayIsUsedWhileTheLeaderAnswers() {
        connect();
        transport.disconnect();
        connect();
        assertThat(events).containsExactly("direct", "direct");
    }

    @Test
    void aClientTurnsToAFollowerAndReturnsWithANewSessionWhenTheLeaderAnswersAgain() {
        connect();
        direct.works = false;
        transport.disconnect();
        connect();
        poll();
        direct.works = true;
        poll();
        assertThat(events).containsExactly("direct", "relay 1", "send again to 0");
        assertThat(relays).noneMatch(relay -> relay.attempts > 0);
    }

    @Test
    void aClientThatNeverHeardTheLeaderTriesEachNode() {
        direct.works = false;
        relays.get(0).works = false;
        relays.get(1).works = false;
        connect();
        assertThat(events).containsExactly("relay 2");
    }

    /** Connects as a session does, and sends one batch. */
    private void connect() {
        for (int step = 0; step < 200; step++, now += STEP) {
            try {
                if (transport.connect(this)) {
                    transport.offer(RelayMessage.EMPTY, 0);
                    return;
                }
            } catch (AeronException failed) {
                transport.disconnect();
            }
        }
    }

    private void poll() {
        for (int step = 0; step < 50; step++, now += STEP) {
            transport.poll();
        }
    }

    @Override
    public void onAnswers(DirectBuffer buffer, int offset, int length) {}

    @Override
    public void onNewLeader(int node) {
        events.add("send again to " + node);
    }

    @Override
    public void onClosed(String why) {}

    /** Connects in its third step. If it does not work, the direct way fails in its tenth, and a relay is silent. */
    private final class Way implements SequencerTransport {
        final String name;
        boolean works = true;
        int attempts;

        Way(String name) {
            this.name = name;
        }

        @Override
        public boolean connect(Listener listener) {
            if (++attempts == 10 && name.equals("direct")) {
                throw new AeronException("timeout");
            }
            return works && attempts >= 3;
        }

        @Override
        public boolean offer(DirectBuffer batch, int length) {
            return events.add(name);
        }

        @Override
        public int poll() {
            return 0;
        }

        @Override
        public void keepAlive() {}

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public int leader() {
            return 0;
        }

        @Override
        public void disconnect() {
            attempts = 0;
        }
    }
}
