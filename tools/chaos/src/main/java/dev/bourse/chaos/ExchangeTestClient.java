package dev.bourse.chaos;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.SequencerSession;
import dev.bourse.exchange.message.OutputConsumer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/**
 * One client of the exchange. It sends its commands and records each answer, on one thread. Other threads may read the
 * records after that thread has ended.
 */
final class ExchangeTestClient implements AnswerListener {
    private final ExchangeCommands commands;
    private final BitSet snapshotRequests = new BitSet();
    private final BitSet secrets = new BitSet();
    private final OutputConsumer fold = this::fold;
    private final SequencerSession session;
    private long[] commandNumbers = new long[1 << 16];
    private long[] firstOutputs = new long[1 << 16];
    private int[] outputs = new int[1 << 16];
    private long[] hashes = new long[1 << 16];
    private long hash;
    private long sent;
    private long answered;
    private long doubled;
    private long unknown;
    private long repeated;
    private long lastOutput;

    ExchangeTestClient(int client, long seed, Function<AnswerListener, SequencerSession> connect) {
        commands = new ExchangeCommands(client, seed);
        session = connect.apply(this);
    }

    /**
     * Sends the next command, or a request for a snapshot in its place.
     *
     * @return false if it cannot be sent now
     */
    boolean sendNext(boolean snapshotRequest) {
        // A snapshot's output has the state's hash, so a known secret first replaces the leader's unknown one.
        return snapshotRequest
                ? send(commands.writeSecret(sent + 1), secrets)
                        && send(commands.writeSnapshotRequest(sent + 1), snapshotRequests)
                : send(commands.write(sent + 1));
    }

    private boolean send(int length, BitSet kind) {
        boolean taken = send(length);
        if (taken) {
            kind.set((int) sent);
        }
        return taken;
    }

    private boolean send(int length) {
        boolean taken = session.send(commands.buffer(), 0, length) >= 0;
        sent += taken ? 1 : 0;
        return taken;
    }

    int poll() {
        return session.poll();
    }

    @Override
    public void onAnswer(long correlationId, ExchangeAnswer answer) {
        int number = (int) ExchangeCommands.number(correlationId);
        if (number >= commandNumbers.length) {
            int room = Math.max(number + 1, 2 * commandNumbers.length);
            commandNumbers = Arrays.copyOf(commandNumbers, room);
            firstOutputs = Arrays.copyOf(firstOutputs, room);
            outputs = Arrays.copyOf(outputs, room);
            hashes = Arrays.copyOf(hashes, room);
        }
        if (commandNumbers[number] != 0) {
            doubled++;
            return;
        }
        answered++;
        repeated += answer.isRepeated() ? 1 : 0;
        commandNumbers[number] = answer.commandNumber();
        firstOutputs[number] = answer.firstOutput();
        hash = 0;
        // A long answer omits some outputs, and cannot be compared.
        outputs[number] = answer.forEach(fold) == answer.outputs() ? answer.outputs() : 0;
        hashes[number] = hash;
        lastOutput = Math.max(lastOutput, answer.firstOutput() + answer.outputs() - 1);
    }

    @Override
    public void onUnknown(long correlationId, String why) {
        unknown++;
    }

    void close() {
        session.close();
    }

    /** Creates the commands of this client again. */
    ExchangeCommands commands() {
        return commands;
    }

    int leader() {
        return session.leader();
    }

    String state() {
        return session.state();
    }

    long sent() {
        return sent;
    }

    long answered() {
        return answered;
    }

    /** Answers to a command after the first one. */
    long doubled() {
        return doubled;
    }

    /** Commands with an unknown result. */
    long unknown() {
        return unknown;
    }

    /** Commands that were already applied when they were repeated. */
    long repeated() {
        return repeated;
    }

    /** The highest number of an output in all answers. */
    long lastOutput() {
        return lastOutput;
    }

    /** The exchange's number of a command, 0 if it has no answer. */
    long commandNumber(long number) {
        return number < commandNumbers.length ? commandNumbers[(int) number] : 0;
    }

    /** Whether the outputs in the answer to a command equal the outputs with the same numbers. */
    boolean agrees(long number, LongList outputHashes) {
        int at = (int) number;
        long all = 0;
        for (int i = 0; i < outputs[at]; i++) {
            long output = firstOutputs[at] - 1 + i;
            if (output >= outputHashes.size()) {
                return false;
            }
            all = combine(all, outputHashes.get((int) output));
        }
        return all == hashes[at] || outputs[at] == 0;
    }

    /** Writes the command that was sent with a number again, and returns its length. */
    int writeAgain(long number) {
        if (secrets.get((int) number)) {
            return commands.writeSecret(number);
        }
        return snapshotRequests.get((int) number) ? commands.writeSnapshotRequest(number) : commands.write(number);
    }

    /** The hash of a message. */
    static long hash(DirectBuffer buffer, int offset, int length) {
        long hash = length;
        int at = offset;
        int end = offset + length;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = combine(hash, buffer.getLong(at));
        }
        for (; at < end; at++) {
            hash = combine(hash, buffer.getByte(at));
        }
        return hash;
    }

    private void fold(DirectBuffer buffer, int offset, int length) {
        hash = combine(hash, hash(buffer, offset, length));
    }

    private static long combine(long hash, long next) {
        return (Long.rotateLeft(hash, 5) ^ next) * 0x9E3779B97F4A7C15L;
    }
}
