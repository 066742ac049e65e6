package dev.bourse.exchange.session;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.envelope.ChecksumsDecoder;
import dev.bourse.exchange.envelope.CommandBatchDecoder;
import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.exchange.envelope.Refusal;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.exchange.protocol.SnapshotMarkedDecoder;
import dev.bourse.exchange.snapshot.StateHash;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The exchange as a replicated state machine. Batches of client commands and the time of the log flow in, and answers
 * and numbered outputs flow out. The same log gives the same outputs, answers and state on every replica.
 *
 * <p>Each client numbers its commands from 1. The next command is applied. A command that was applied before gets its
 * first answer again, marked as repeated. A batch with a gap or another error is rejected and changes nothing. After a
 * failure, a client can therefore send all unanswered commands again, and each of them is applied exactly once. Not
 * thread-safe.
 */
public final class SequencedExchange {
    private static final int PREFIX = MessageHeaderDecoder.ENCODED_LENGTH + CommandBatchDecoder.BLOCK_LENGTH;

    /**
     * Number of commands for which the core reads ahead at a time. This number was the fastest in the benchmark of the
     * core.
     */
    private static final int GROUP = 32;

    private final ExchangeCore core;
    private final Listener listener;
    private final ClientRecords clients = new ClientRecords();
    private final CommandStreams streams = new CommandStreams();
    private final AnswerCollector collector = new AnswerCollector();
    private final AnswerBatch answers;
    private final OutputBatcher outputs;
    private final OutputChecksums checksums;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();
    private final UnsafeBuffer tick = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final int tickLength = new CommandWriter(tick).tick(0);
    /** Created once, because every evaluation of a method reference creates an object. */
    private final OutputConsumer answeredOutput = this::onOutput;

    private final OutputConsumer unansweredOutput = this::onUnansweredOutput;
    private long timestamp;
    private boolean snapshotMarked;

    /** Receives answers and outputs. Buffers are only valid during the call. */
    public interface Listener {
        /**
         * Receives answers for the session whose batch is being applied. If {@code refused} is true, the buffer
         * contains the rejection of the batch, and the session must be closed after it.
         */
        void onAnswers(DirectBuffer buffer, int length, boolean refused);

        /**
         * Receives a batch with its header. It has {@code outputs} outputs from number {@code first} on, or 0 for a
         * heartbeat.
         */
        void onOutputs(long first, int outputs, DirectBuffer buffer, int length);

        /** Called before a command is applied, but not for repeated and abandoned commands. */
        default void onCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {}

        /**
         * Receives a message with the checksums of outputs. The leader's message is to enter the log, with a negative
         * session id.
         */
        default void onChecksums(DirectBuffer buffer, int length) {}

        /** Called when the log has verified the outputs up to a number, with the leader's {@link #build}. */
        default void onVerified(long number, long build) {}

        /** Returns a number that identifies the code of this replica. */
        default long build() {
            return 0;
        }

        /** Returns whether an output may differ from its checksum in the log, because an operator has said so. */
        default boolean waivesChecksum(long number) {
            return false;
        }
    }

    /** Creates an empty exchange. Its tables only have to grow if there are more open orders than expected. */
    public SequencedExchange(int expectedOrders, Listener listener) {
        core = new ExchangeCore(expectedOrders);
        this.listener = listener;
        answers = new AnswerBatch(listener);
        outputs = new OutputBatcher(listener::onOutputs);
        checksums = new OutputChecksums(listener);
    }

    /**
     * Applies a batch of a client, or compares the checksums that a leader has logged.
     *
     * @param sessionId increases with each new session, and is negative for checksums
     * @param timestampMicros time of the log in microseconds
     * @return whether the batch was accepted. If not, the listener has received the rejection
     * @throws DivergenceException if an output differs from the one that the leader had
     */
    public boolean apply(DirectBuffer buffer, int offset, int length, long sessionId, long timestampMicros) {
        header.wrap(buffer, offset);
        if (sessionId < 0 && header.templateId() == ChecksumsDecoder.TEMPLATE_ID) {
            checksums.verify(buffer, offset, length, header, core.commandNumber());
            return true;
        }
        timestamp = timestampMicros;
        int end = offset + length;
        if (length < PREFIX
                || header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != CommandBatchDecoder.TEMPLATE_ID
                || header.blockLength() < CommandBatchDecoder.BLOCK_LENGTH
                || length < MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            answers.refuse(0, 0, Refusal.MALFORMED);
            return false;
        }
        batch.wrapAndApplyHeader(buffer, offset, header);
        int at = offset + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        long clientId = batch.clientId();
        long sequence = batch.firstSequence();
        int count = Messages.count(buffer, at, end);
        boolean meant = batch.timeline() == 0
                || batch.timeline() == core.view().timelines().current().id();
        Refusal refusal = !meant
                ? Refusal.OTHER_TIMELINE
                : clients.check(clientId, sessionId, sequence, batch.answeredBelow(), count, timestampMicros);
        if (refusal != Refusal.NULL_VAL) {
            ClientRecord known = clients.find(clientId);
            answers.refuse(clientId, known == null ? 0 : known.next(), refusal);
            return false;
        }
        ClientRecord client = clients.findOrAdd(clientId, sessionId, timestampMicros);
        client.removeAnswersBelow(batch.answeredBelow());
        streams.beginBatch();
        while (at < end) {
            int endOfGroup = readAhead(buffer, at, end);
            while (at < endOfGroup) {
                int commandLength = Messages.lengthAt(buffer, at, end);
                command(client, sequence++, buffer, at, commandLength);
                at += commandLength;
            }
        }
        answers.flush();
        outputs.flush(timestampMicros);
        return true;
    }

    /** Applies a command without a client. Its outputs are sent, but there is no answer. */
    public void apply(DirectBuffer command, int offset, int length, long timestampMicros) {
        timestamp = timestampMicros;
        listener.onCommand(command, offset, length, timestampMicros);
        core.apply(command, offset, length, timestampMicros, unansweredOutput);
        outputs.flush(timestampMicros);
    }

    /**
     * Applies the first event of a leader's term. If the leader asks for a higher timeline than the current one, it
     * begins here, before any command or timer of the term.
     *
     * @param timeline 1, or what a restore has noted in the leader's folder
     * @param random any number in the event that differs from one start of a leader to the next
     */
    public void beginTerm(int timeline, long random, long timestampMicros) {
        beginTerm(timeline, DataVersion.NEWEST, random, timestampMicros);
    }

    /** @param version the newest version that the leader knows, with which a new journal begins */
    public void beginTerm(int timeline, int version, long random, long timestampMicros) {
        if (timeline > core.view().timelines().current().number()) {
            // Multiplying by an odd number spreads the few bits that differ over the whole id.
            long id = (Long.rotateLeft(random, Integer.SIZE) ^ timestampMicros) * 0x9E3779B97F4A7C15L;
            UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
            int length = new CommandWriter(command).beginTimeline(0, timeline, Math.max(1, id >>> 1));
            new MessageHeaderEncoder().wrap(command, 0).version(version);
            apply(command, 0, length, timestampMicros);
        }
        checksums.propose();
    }

    /**
     * Advances the time, once for each second of the log's time. Runs everything that is due, then sends a heartbeat to
     * the readers of outputs.
     */
    public void passTime(long timestampMicros) {
        timestamp = timestampMicros;
        if (core.view().nextMoment() <= timestampMicros) {
            apply(tick, 0, tickLength, timestampMicros);
        }
        checksums.flush();
        outputs.heartbeat(core.outputNumber() + 1, timestampMicros);
    }

    /** Returns whether a command has marked a snapshot since the last call. */
    public boolean takeSnapshotMark() {
        boolean marked = snapshotMarked;
        snapshotMarked = false;
        return marked;
    }

    /** Returns the time of the log in microseconds. */
    public long time() {
        return timestamp;
    }

    /** Returns the number of commands that were applied. */
    public long commandNumber() {
        return core.commandNumber();
    }

    /** Returns the number of the last output. */
    public long outputNumber() {
        return core.outputNumber();
    }

    /** Returns the number of the last output that the log has verified. */
    public long verified() {
        return checksums.verified();
    }

    /** See {@link ExchangeCore#reserveClientOrderIds}. */
    public void reserveClientOrderIds(int ids) {
        core.reserveClientOrderIds(ids);
    }

    /** Returns a read-only view of the core. */
    public CoreView view() {
        return core.view();
    }

    /** Returns a hash of the state of the core and of the clients. */
    public long stateHash() {
        StateHash hash = new StateHash();
        transfer(hash);
        return hash.value();
    }

    /** Returns a hash of the state of the core alone, as {@code SnapshotMarked} has it. */
    public long coreHash() {
        return core.stateHash();
    }

    /** Returns the number of clients that have a record. */
    public int clients() {
        return clients.count();
    }

    /** Saves the complete state between two batches, or replaces it with a saved one. */
    public void transfer(Snapshot snapshot) {
        core.transfer(snapshot);
        clients.transfer(snapshot);
        streams.transfer(snapshot);
        checksums.transfer(snapshot, core.outputNumber());
    }

    private void command(ClientRecord client, long sequence, DirectBuffer buffer, int offset, int length) {
        if (sequence < client.next()) {
            if (sequence >= client.answeredBelow()) {
                answers.repeat(client, sequence);
            }
            return;
        }
        assert sequence == client.next() : "the commands of a client are applied in their order, without gaps";
        long commandNumber = 0;
        int at = answers.end();
        long correlationId = Messages.correlationOfCommand(buffer, offset, length);
        collector.begin(correlationId, answers.bytes(), at);
        if (!Messages.isSkip(buffer, offset) && streams.admit(correlationId)) {
            listener.onCommand(buffer, offset, length, timestamp);
            core.apply(buffer, offset, length, timestamp, answeredOutput);
            commandNumber = core.commandNumber();
        }
        int answerLength = collector.finish(client.clientId, sequence, commandNumber, core.outputNumber() + 1);
        client.store(answers.buffer(), at, answerLength);
        answers.written(answerLength);
    }

    private void onOutput(DirectBuffer buffer, int offset, int length) {
        collector.add(buffer, offset, length, core.writesSideEffect());
        onUnansweredOutput(buffer, offset, length);
        int templateId = Messages.templateId(buffer, offset);
        snapshotMarked |= templateId == SnapshotMarkedDecoder.TEMPLATE_ID;
        if (templateId == SessionChangedDecoder.TEMPLATE_ID) {
            streams.onSessionChanged(buffer, offset);
        }
    }

    private void onUnansweredOutput(DirectBuffer buffer, int offset, int length) {
        outputs.add(buffer, offset, length, timestamp);
        checksums.add(buffer, offset, length, core.commandNumber());
    }

    /** Reads ahead for a group of commands and returns the end of the group. */
    private int readAhead(DirectBuffer buffer, int from, int end) {
        int at = from;
        for (int i = 0; i < GROUP && at < end; i++) {
            int length = Messages.lengthAt(buffer, at, end);
            core.readAhead(buffer, at, length);
            at += length;
        }
        core.readFurtherAhead();
        return at;
    }
}
