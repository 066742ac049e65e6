package dev.bourse.cli.release;

import dev.bourse.exchange.core.EveryCommand;
import dev.bourse.exchange.envelope.CommandBatchEncoder;
import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.exchange.envelope.OutputBatchDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.market.snapshot.DataVersion;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a node's service gets from its log, and what it makes of it.
 *
 * @param version the version in force
 * @param events a term, then batches of commands, timers and checksums
 */
record StoredJournal(int version, List<Event> events, List<byte[]> outputs) {
    private static final long SECOND = 1_000_000;

    /** @param session that of a client, or a constant of this class */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Event(long session, long time, byte[] message) {
        static final long CHECKSUMS = -1;
        static final long TIMER = -2;
        static final long TERM = -3;
    }

    /** An exchange that remembers what it was sent and what it wrote. */
    static final class Replica implements SequencedExchange.Listener {
        final SequencedExchange exchange = new SequencedExchange(16, this);
        final List<byte[]> outputs = new ArrayList<>();
        final ArrayDeque<byte[]> checksums = new ArrayDeque<>();

        /** The template ids of all outputs, and of all commands that were obeyed at least once. */
        final Set<Integer> kinds = new TreeSet<>();

        private int command;

        void apply(Event event, int version) {
            command = 0;
            if (event.session() == Event.TERM) {
                exchange.beginTerm(1, version, 1, event.time());
            } else if (event.session() == Event.TIMER) {
                exchange.passTime(event.time());
            } else {
                exchange.apply(
                        new UnsafeBuffer(event.message()), 0, event.message().length, event.session(), event.time());
            }
            kinds.add(command);
        }

        @Override
        public void onCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
            command = Messages.templateId(buffer, offset);
        }

        @Override
        public void onOutputs(long first, int count, DirectBuffer buffer, int length) {
            for (int at = Messages.HEADER + OutputBatchDecoder.BLOCK_LENGTH;
                    at < length;
                    at += outputs.getLast().length) {
                outputs.add(copy(buffer, at, Messages.lengthAt(buffer, at, length)));
                kinds.add(Messages.templateId(buffer, at));
                command = Messages.templateId(buffer, at) == RejectedDecoder.TEMPLATE_ID ? 0 : command;
            }
        }

        @Override
        public void onChecksums(DirectBuffer buffer, int length) {
            checksums.add(copy(buffer, 0, length));
        }

        @Override
        public void onAnswers(DirectBuffer buffer, int length, boolean refused) {
            // The latest answers are part of a snapshot.
        }

        private static byte[] copy(DirectBuffer buffer, int offset, int length) {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            return bytes;
        }
    }

    /** Lets this build's leader write a journal with every kind of command. */
    static StoredJournal record(Replica leader) {
        Recorder recorder = new Recorder(leader);
        recorder.log(Event.TERM, new byte[0]);
        EveryCommand.sendTo(recorder);
        recorder.log(Event.TIMER, new byte[0]);
        return new StoredJournal(DataVersion.NEWEST, recorder.events, leader.outputs);
    }

    static StoredJournal of(byte[] bytes) {
        return ByteSnapshot.loading(bytes, ByteOrder.BIG_ENDIAN).value("journal", StoredJournal.class, null);
    }

    byte[] bytes() {
        ByteSnapshot snapshot = ByteSnapshot.saving(ByteOrder.BIG_ENDIAN);
        snapshot.value("journal", this);
        return snapshot.toByteArray();
    }

    /** The events before the stored snapshot. */
    List<Event> firstHalf() {
        return events.subList(0, events.size() / 2);
    }

    List<Event> secondHalf() {
        return events.subList(events.size() / 2, events.size());
    }

    private static final class Recorder implements EveryCommand.Exchange {
        private static final int PREFIX = Messages.HEADER + CommandBatchEncoder.BLOCK_LENGTH;
        private static final long CLIENT = 7;
        private static final int UNACKNOWLEDGED = 5;

        private final Replica leader;
        private final List<Event> events = new ArrayList<>();
        private long sequence;
        private long now = SECOND;

        Recorder(Replica leader) {
            this.leader = leader;
        }

        @Override
        public long apply(byte[] command, long time) {
            if (time / SECOND > now / SECOND) {
                now = time;
                log(Event.TIMER, new byte[0]);
            }
            now = Math.max(now, time);
            // A batch can only hold a command whose header has its length.
            if (Messages.lengthAt(new UnsafeBuffer(command), 0, command.length) == command.length) {
                UnsafeBuffer batch = new UnsafeBuffer(new byte[PREFIX + command.length]);
                new CommandBatchEncoder()
                        .wrapAndApplyHeader(batch, 0, new MessageHeaderEncoder())
                        .clientId(CLIENT)
                        .firstSequence(++sequence)
                        .answeredBelow(Math.max(1, sequence - UNACKNOWLEDGED));
                batch.putBytes(PREFIX, command);
                log(1, batch.byteArray());
            }
            return leader.exchange.outputNumber();
        }

        void log(long session, byte[] message) {
            events.add(new Event(session, now, message));
            leader.apply(events.getLast(), DataVersion.NEWEST);
            if (!leader.checksums.isEmpty()) {
                log(Event.CHECKSUMS, leader.checksums.removeFirst());
            }
        }
    }
}
