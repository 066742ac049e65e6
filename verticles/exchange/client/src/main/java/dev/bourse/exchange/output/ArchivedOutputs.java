package dev.bourse.exchange.output;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.output.JournalAnswer.Part;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Outputs that the nodes no longer retain. A node sends a snapshot and the journal after it, from its own folder or
 * from its archive, and a core in this process computes the outputs again. So a reader needs no access to the archive,
 * and the memory and time of that core are its own. The nodes are asked one after the other. Not thread-safe.
 */
public final class ArchivedOutputs implements FollowedOutputs {
    private static final int PARTS_PER_POLL = 64;

    private final Iterator<JournalAnswer.Node> nodes;
    private final JournalQuery.Kind kind;
    private final long wanted;
    private final OutputSequence sequence;
    private final Deque<ByteBuffer> snapshot = new ArrayDeque<>();
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final List<String> refusals = new ArrayList<>();
    private NumberedOutputConsumer consumer = (number, buffer, offset, length) -> {};
    private Replayer replayer = new Replayer(this::pass);
    private @Nullable JournalAnswer answer;
    private String node = "";
    private int messageLength;
    private boolean started;
    private boolean ended;
    private boolean lacking;
    private boolean busy;

    private ArchivedOutputs(List<JournalAnswer.Node> nodes, JournalQuery.Kind kind, long wanted) {
        this.nodes = nodes.iterator();
        this.kind = kind;
        this.wanted = wanted;
        sequence = new OutputSequence(wanted + 1);
    }

    /**
     * Subscribes to the outputs from a number on. The subscription ends with the journal that a node sends, and the
     * nodes may still retain the outputs after it.
     */
    public static ArchivedOutputs from(List<JournalAnswer.Node> nodes, long from) {
        return new ArchivedOutputs(nodes, JournalQuery.Kind.JOURNAL, from - 1);
    }

    /**
     * Copies the state in a snapshot. Blocks.
     *
     * @param kind {@code STATE_BEFORE} or {@code STATE_AFTER}
     * @param pause called while nothing arrives
     * @throws OutputsPurgedException if no node has such a snapshot
     */
    public static ExchangeState state(
            List<JournalAnswer.Node> nodes, JournalQuery.Kind kind, long output, Runnable pause) {
        try (ArchivedOutputs replay = new ArchivedOutputs(nodes, kind, output)) {
            while (!replay.started) {
                if (!replay.advance()) {
                    pause.run();
                }
            }
            return replay.replayer.exchange().view().exchangeState();
        }
    }

    /**
     * Asks all nodes at once for the timelines of the exchange, so that a dead one delays nothing. Blocks until one
     * that serves has answered.
     *
     * @param pause called while nothing arrives
     * @throws IllegalStateException if none does
     */
    public static Timelines timelines(List<JournalAnswer.Node> nodes, Runnable pause) {
        List<JournalAnswer> all = nodes.stream()
                .map(node -> node.ask(JournalQuery.Kind.TIMELINES, 0))
                .toList();
        try {
            List<JournalAnswer> open = new ArrayList<>(all);
            List<String> refusals = new ArrayList<>();
            List<Timelines> found = new ArrayList<>();
            while (found.isEmpty() && !open.isEmpty()) {
                open.removeIf(each -> isAnswered(each, found, refusals));
                pause.run();
            }
            Optional<Timelines> newest = found.stream()
                    .max(Comparator.comparingInt(each -> each.current().number()));
            return newest.orElseThrow(() -> new IllegalStateException("no exchange node is available: " + refusals));
        } finally {
            all.forEach(JournalAnswer::close);
        }
    }

    private static boolean isAnswered(JournalAnswer answer, List<Timelines> found, List<String> refusals) {
        try {
            Part part = answer.next();
            if (part == Part.END) {
                found.add(Timelines.parse(text(answer)));
            } else if (part != null) {
                refusals.add(text(answer));
            }
            return part != null;
        } catch (IllegalStateException silent) {
            refusals.add(String.valueOf(silent.getMessage()));
            return true;
        }
    }

    /** @throws OutputsPurgedException if no node has the journal from the first output on */
    @Override
    public int poll(NumberedOutputConsumer newConsumer) {
        consumer = newConsumer;
        long before = sequence.next();
        for (int left = PARTS_PER_POLL; left > 0 && !ended && advance(); left--) {
            // Each step applies one part.
        }
        return (int) (sequence.next() - before);
    }

    @Override
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public long time() {
        return sequence.time();
    }

    @Override
    public String state() {
        return "reading from the archive of " + node;
    }

    @Override
    public void close() {
        JournalAnswer open = answer;
        answer = null;
        if (open != null) {
            open.close();
        }
    }

    /** Takes the next part of an answer. Returns false if none has arrived. */
    private boolean advance() {
        JournalAnswer open = answer == null ? askNextNode() : answer;
        Part part;
        try {
            part = open.next();
        } catch (IllegalStateException silent) {
            // A node that had begun to send does have the journal, so it counts as busy.
            busy |= started || !snapshot.isEmpty();
            refuse(String.valueOf(silent.getMessage()));
            return true;
        }
        if (part != null) {
            take(part, open);
        }
        return part != null;
    }

    private void take(Part part, JournalAnswer of) {
        DirectBuffer content = of.content();
        switch (part) {
            case SNAPSHOT -> {
                byte[] bytes = new byte[content.capacity()];
                content.getBytes(0, bytes);
                snapshot.add(ByteBuffer.wrap(bytes));
            }
            case START -> start();
            case PIECE -> append(content);
            case MESSAGE -> {
                append(content);
                applyMessage();
            }
            case END -> {
                replayer.flush();
                lacking = true;
                refuse("its journal ends at output " + replayer.exchange().outputNumber());
            }
            case LACKING, BUSY -> {
                lacking |= part == Part.LACKING;
                busy |= part == Part.BUSY;
                refuse(text(of));
            }
        }
    }

    private void applyMessage() {
        int length = messageLength;
        messageLength = 0;
        try {
            replayer.apply(message, 0, length);
        } catch (DivergenceException other) {
            lacking = true;
            refuse(String.valueOf(other.getMessage()));
        }
    }

    private void pass(Replayer.Batch batch) {
        if (sequence.take(batch.bytes(), 0, batch.bytes().capacity(), consumer) < 0) {
            throw new IllegalStateException(
                    node + " sent outputs up to " + batch.lastOutput() + " without output " + sequence.next());
        }
    }

    private JournalAnswer askNextNode() {
        if (!nodes.hasNext()) {
            String why = "no archive has output " + (kind == JournalQuery.Kind.JOURNAL ? wanted + 1 : wanted) + ": "
                    + String.join("; ", refusals);
            throw lacking && !busy ? new OutputsPurgedException(why) : new IllegalStateException(why);
        }
        JournalAnswer.Node next = nodes.next();
        node = next.name();
        JournalAnswer asked = next.ask(kind, wanted);
        answer = asked;
        return asked;
    }

    /** Ends an answer. If the reader has made no progress with it, the next node is asked. */
    private void refuse(String why) {
        // The first output may only have been read again for a comparison, so it does not count as progress.
        ended = sequence.next() > wanted + 2;
        refusals.add(node + ": " + why);
        if (started) {
            replayer = new Replayer(this::pass);
            started = false;
        }
        snapshot.clear();
        messageLength = 0;
        close();
    }

    private void start() {
        if (!snapshot.isEmpty()) {
            replayer.load(new SnapshotReader(this::readSnapshot));
        }
        started = true;
    }

    private int readSnapshot(byte[] into, int length) {
        int copied = 0;
        while (copied < length && !snapshot.isEmpty()) {
            ByteBuffer first = snapshot.getFirst();
            int bytes = Math.min(length - copied, first.remaining());
            first.get(into, copied, bytes);
            copied += bytes;
            if (!first.hasRemaining()) {
                snapshot.removeFirst();
            }
        }
        return copied;
    }

    private void append(DirectBuffer content) {
        message.putBytes(messageLength, content, 0, content.capacity());
        messageLength += content.capacity();
    }

    private static String text(JournalAnswer answer) {
        return answer.content().getStringWithoutLengthUtf8(0, answer.content().capacity());
    }
}
