package dev.bourse.state.partition;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.snapshot.StateBytesReader;
import dev.bourse.state.snapshot.StateBytesWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The states of a partition as bytes: a magic number, a version, the rules, then each instrument with its state. A
 * restored partition gives the same results for further ticks as the original.
 */
public final class PartitionSnapshot {
    /** The version that this code writes, and the only one that it reads. */
    public static final int VERSION = 2;

    private static final int MAGIC = 0x424f5354;

    private PartitionSnapshot() {}

    /** The bytes of the partition's states. */
    public static byte[] write(StatePartition partition) {
        StateBytesWriter out = new StateBytesWriter();
        steps(partition, out).step(Integer.MAX_VALUE);
        return out.toByteArray();
    }

    /**
     * Starts to write the states of a partition, instrument by instrument. They must not change until all are written.
     */
    public static Steps steps(StatePartition partition, StateBytesWriter out) {
        out.putInt(MAGIC);
        out.putInt(VERSION);
        out.putText(partition.rules().fingerprint());
        out.putInt(partition.partition());
        out.putInt(partition.partitions().count());
        out.putInt(partition.size());
        List<InstrumentState> states = new ArrayList<>(partition.size());
        partition.forEach(states::add);
        return new Steps(states.iterator(), out);
    }

    /** A snapshot that is written in steps. Used by one thread. */
    public static final class Steps {
        private final Iterator<InstrumentState> states;
        private final StateBytesWriter out;

        private Steps(Iterator<InstrumentState> states, StateBytesWriter out) {
            this.states = states;
            this.out = out;
        }

        /** Writes about {@code bytes} further bytes, in whole instruments. Returns true if all are written. */
        public boolean step(int bytes) {
            long until = (long) out.size() + bytes;
            while (states.hasNext() && out.size() < until) {
                InstrumentState state = states.next();
                writeInstrument(out, state.instrument());
                state.write(out);
            }
            return !states.hasNext();
        }
    }

    /**
     * Restores an empty partition.
     *
     * @throws IllegalArgumentException if the bytes are damaged or belong to another version, partition or rules. The
     *     partition must not be used then.
     */
    public static void restore(byte[] bytes, StatePartition partition) {
        restore(new StateBytesReader(bytes), partition);
    }

    /** Restores an empty partition from the rest of the reader's bytes. */
    public static void restore(StateBytesReader in, StatePartition partition) {
        expect("magic number", MAGIC, in.getInt());
        expect("version", VERSION, in.getInt());
        expect("rules", partition.rules().fingerprint(), in.getText());
        expect("partition", partition.partition(), in.getInt());
        expect("number of partitions", partition.partitions().count(), in.getInt());
        int size = in.getInt();
        for (int i = 0; i < size; i++) {
            Instrument instrument = readInstrument(in);
            partition.add(instrument);
            partition.require(instrument.id()).read(in);
        }
        in.end();
    }

    private static void expect(String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new IllegalArgumentException(
                    "the saved state has " + what + " '" + found + "', expected is '" + expected + "'");
        }
    }

    private static void writeInstrument(StateBytesWriter out, Instrument instrument) {
        out.putInt(instrument.id());
        out.putText(instrument.symbol());
        out.putInt(instrument.priceDecimals());
        out.putInt(instrument.sizeDecimals());
        out.putLong(instrument.tickSize());
        out.putLong(instrument.lotSize());
        out.putLong(instrument.referencePrice());
    }

    private static Instrument readInstrument(StateBytesReader in) {
        return new Instrument(
                in.getInt(), in.getText(), in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getLong());
    }
}
