package dev.bourse.exchange.client;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Sessions with the leader through the {@link Relay} of one node. An attempt to connect has no timeout. */
final class RelayedTransport implements SequencerTransport {
    private static final int FRAGMENTS = 32;

    private final Aeron aeron;
    private final String endpoint;
    private final String ownHost;
    private @Nullable Streams streams;

    /** @param endpoint where the node accepts clients, as {@code host:port} */
    RelayedTransport(Aeron aeron, String endpoint, String ownHost) {
        this.aeron = aeron;
        this.endpoint = endpoint;
        this.ownHost = ownHost;
    }

    @Override
    public boolean connect(Listener listener) {
        if (streams == null) {
            streams = new Streams(listener);
        }
        return streams.connect();
    }

    @Override
    public boolean offer(DirectBuffer batch, int length) {
        return open().send(batch, length);
    }

    @Override
    public int poll() {
        Streams current = open();
        return current.answers.poll(current.assembler, FRAGMENTS);
    }

    @Override
    public void keepAlive() {
        open().send(RelayMessage.EMPTY, 0);
    }

    @Override
    public boolean isClosed() {
        return open().answers.hasNoImages() || open().commands.connected() == null;
    }

    @Override
    public int leader() {
        return streams == null ? -1 : streams.leader;
    }

    @Override
    public void disconnect() {
        if (streams != null) {
            CloseHelper.quietCloseAll(streams.commands, streams.answers);
            streams = null;
        }
    }

    private Streams open() {
        return Objects.requireNonNull(streams, "no session is open");
    }

    /** Each attempt uses a new port, so that no packets of the previous attempt arrive. */
    private final class Streams {
        final Listener listener;
        final RelayMessage message = new RelayMessage();
        final FragmentAssembler assembler = new FragmentAssembler(this::onMessage);
        final Subscription answers;
        final PendingPublication commands;
        boolean asked;
        int leader = -1;

        Streams(Listener listener) {
            this.listener = listener;
            answers = aeron.addSubscription(RelayMessage.CHANNEL + ownHost + ":0", RelayMessage.STREAM);
            try {
                commands = new PendingPublication(aeron, RelayMessage.CHANNEL + endpoint);
            } catch (AeronException failed) {
                answers.close();
                throw failed;
            }
        }

        boolean connect() {
            if (!asked && commands.connected() != null) {
                String channel = answers.tryResolveChannelEndpointPort();
                byte[] bytes = channel == null ? new byte[0] : channel.getBytes(StandardCharsets.US_ASCII);
                asked = bytes.length > 0 && send(new UnsafeBuffer(bytes), bytes.length);
            }
            answers.poll(assembler, 1);
            return message.token() != 0;
        }

        boolean send(DirectBuffer body, int length) {
            ExclusivePublication to = commands.connected();
            return to != null && message.send(to, body, 0, length);
        }

        private void onMessage(DirectBuffer buffer, int offset, int length, Header header) {
            if (length > RelayMessage.HEADER) {
                listener.onAnswers(buffer, offset + RelayMessage.HEADER, length - RelayMessage.HEADER);
                return;
            }
            boolean first = message.token() == 0;
            leader = RelayMessage.leader(buffer, offset);
            message.head(RelayMessage.token(buffer, offset), leader);
            if (!first) {
                listener.onNewLeader(leader);
            }
        }
    }
}
