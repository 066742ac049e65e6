package dev.bourse.exchange.output;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Asks a node over Aeron, and receives its answer. Not thread-safe. */
public final class AeronJournalAnswer implements JournalAnswer {
    /** Time until the node opens the stream of its answer. It does so before it reads any file. */
    private static final long TIMEOUT_SECONDS = 5;

    private static final List<Part> PARTS = List.of(Part.values());

    private final OutputSource source;
    private final JournalQuery.Kind kind;
    private final long output;
    private final Subscription answers;
    private final Publication queries;
    private final long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    /** A copy, because Aeron's buffers are mapped memory that ends with the media driver. */
    private final byte[] copy = new byte[MAX_CONTENT];

    private final UnsafeBuffer content = new UnsafeBuffer(copy);
    private final FragmentAssembler assembler =
            Replay.assembling((buffer, offset, length, header) -> take(buffer, offset, length));
    private boolean asked;
    private @Nullable Image image;
    private @Nullable Part part;

    private AeronJournalAnswer(Aeron aeron, OutputSource source, JournalQuery.Kind kind, long output) {
        this.source = source;
        this.kind = kind;
        this.output = output;
        ChannelUri channel = ChannelUri.parse(source.controlChannel());
        channel.put(CommonContext.TERM_LENGTH_PARAM_NAME, "64k");
        queries = aeron.addExclusivePublication(channel.toString(), JournalQuery.STREAM);
        answers = aeron.addSubscription(source.replayChannel(), Replay.randomStream());
    }

    /** Returns the nodes of a connection, in the order in which to ask them. */
    public static List<Node> nodes(Aeron aeron, List<OutputSource> sources) {
        return sources.stream()
                .<Node>map(source -> new Node() {
                    @Override
                    public String name() {
                        return source.name();
                    }

                    @Override
                    public JournalAnswer ask(JournalQuery.Kind kind, long output) {
                        return new AeronJournalAnswer(aeron, source, kind, output);
                    }
                })
                .toList();
    }

    @Override
    public @Nullable Part next() {
        Image open = image == null ? connect() : image;
        if (open == null) {
            return null;
        }
        part = null;
        while (part == null && open.poll(assembler, 1) > 0) {
            // A long part has several fragments.
        }
        if (part == null && (open.isClosed() || open.isEndOfStream())) {
            throw new IllegalStateException("its response was truncated");
        }
        return part;
    }

    @Override
    public DirectBuffer content() {
        return content;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(queries, answers);
    }

    private @Nullable Image connect() {
        String endpoint = source.isLocal() ? "" : answers.resolvedEndpoint();
        if (!asked && endpoint != null) {
            JournalQuery query = new JournalQuery(kind, output, answers.streamId(), endpoint);
            asked = queries.offer(new UnsafeBuffer(query.encode())) > 0;
        }
        image = answers.images().stream().findFirst().orElse(null);
        if (image == null && System.nanoTime() - deadline > 0) {
            throw new IllegalStateException("no response within " + TIMEOUT_SECONDS + " s");
        }
        return image;
    }

    private void take(DirectBuffer buffer, int offset, int length) {
        part = PARTS.get(buffer.getByte(offset));
        buffer.getBytes(offset + 1, copy, 0, length - 1);
        content.wrap(copy, 0, length - 1);
    }
}
