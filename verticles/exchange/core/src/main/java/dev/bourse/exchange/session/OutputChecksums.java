package dev.bourse.exchange.session;

import dev.bourse.exchange.envelope.ChecksumsDecoder;
import dev.bourse.exchange.envelope.ChecksumsEncoder;
import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.market.snapshot.Snapshot;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes a journal's outputs verifiable. Every replica proposes a checksum of each output, and the leader's checksums
 * are written to the journal. Any later replay compares them with its own.
 *
 * <p>The cluster matches proposals by their count, so all builds must propose at the same points of a journal. Not
 * thread-safe.
 */
final class OutputChecksums {
    /** Maximum number of checksums in one message, so that it fits into one frame of the cluster. */
    private static final int FULL = 256;

    /**
     * Maximum number of unconfirmed checksums. Older ones are dropped if the journal confirms none, as in a benchmark.
     */
    private static final int MAX_KEPT = 1 << 20;

    private static final int PREFIX = MessageHeaderEncoder.ENCODED_LENGTH + ChecksumsEncoder.BLOCK_LENGTH;

    private final SequencedExchange.Listener listener;
    private final CRC32C checksum = new CRC32C();
    private final byte[] output = new byte[AnswerCollector.LONGEST_OUTPUT];
    private final MutableDirectBuffer message = new UnsafeBuffer(new byte[PREFIX + FULL * Integer.BYTES]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ChecksumsEncoder proposal = new ChecksumsEncoder();
    private final ChecksumsDecoder logged = new ChecksumsDecoder();

    /** A ring by output number. The high half has the low bits of the command's number, the low half the checksum. */
    private long[] kept = new long[4 * FULL];

    private long verified;
    private long proposed;
    private long last;

    OutputChecksums(SequencedExchange.Listener listener) {
        this.listener = listener;
    }

    /** Returns the last output that needs no further comparison. */
    long verified() {
        return verified;
    }

    /** Adds the next output. */
    void add(DirectBuffer buffer, int offset, int length, long commandNumber) {
        if (last - verified == kept.length) {
            makeRoom();
        }
        checksum.reset();
        checksum.update(output, 0, Messages.copyForComparison(buffer, offset, length, output));
        kept[slot(++last)] = (commandNumber << Integer.SIZE) | checksum.getValue();
        if (last - proposed == FULL) {
            propose();
        }
    }

    /** Proposes the checksums that are left, if there are any. */
    void flush() {
        if (last > proposed) {
            propose();
        }
    }

    /** Proposes the remaining checksums. The message is sent even without any, because it names the leader's build. */
    void propose() {
        proposal.wrapAndApplyHeader(message, 0, header)
                .firstNumber(proposed + 1)
                .build(listener.build());
        int end = PREFIX;
        for (; proposed < last; end += Integer.BYTES) {
            message.putInt(end, (int) kept[slot(++proposed)], ByteOrder.LITTLE_ENDIAN);
        }
        listener.onChecksums(message, end);
    }

    /**
     * Compares the checksums of a message in the journal.
     *
     * @throws DivergenceException at the first that differs
     */
    void verify(DirectBuffer buffer, int offset, int length, MessageHeaderDecoder found, long commandNumber) {
        logged.wrapAndApplyHeader(buffer, offset, found);
        long number = logged.firstNumber();
        for (int at = logged.limit(); at < offset + length; at += Integer.BYTES, number++) {
            if (number > last) {
                throw new DivergenceException(commandNumber, number, "this build does not produce that output");
            }
            if (number > verified) {
                long own = kept[slot(number)];
                if ((int) own != buffer.getInt(at, ByteOrder.LITTLE_ENDIAN) && !listener.waivesChecksum(number)) {
                    long command = commandNumber - ((int) commandNumber - (int) (own >>> Integer.SIZE));
                    throw new DivergenceException(command, number, "its checksum does not match the journal");
                }
                verified = number;
            }
        }
        listener.onVerified(verified, logged.build());
    }

    void transfer(Snapshot snapshot, long outputNumber) {
        last = outputNumber;
        proposed = last - snapshot.integer("checksums to propose", (int) (last - proposed), 0, FULL);
        int count = snapshot.integer("checksums to verify", (int) (last - verified), 0, MAX_KEPT);
        verified = last - count;
        if (count > kept.length) {
            kept = new long[Integer.highestOneBit(count - 1) << 1];
        }
        for (long number = verified + 1; number <= last; number++) {
            kept[slot(number)] = snapshot.number("checksum", kept[slot(number)]);
        }
    }

    private void makeRoom() {
        if (kept.length == MAX_KEPT) {
            verified++;
            return;
        }
        long[] old = kept;
        kept = new long[2 * old.length];
        for (long number = verified + 1; number <= last; number++) {
            kept[slot(number)] = old[(int) number & (old.length - 1)];
        }
    }

    private int slot(long number) {
        return (int) number & (kept.length - 1);
    }
}
