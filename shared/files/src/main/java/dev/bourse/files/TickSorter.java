package dev.bourse.files;

import dev.bourse.files.layout.FileTick;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts ticks by time, rank and origin, with bounded memory. It sorts a run of ticks at a time, and appends it to a
 * temporary file as differences from tick to tick. A reader merges the runs. One thread adds the ticks. After
 * {@link #finish}, any number of threads can read.
 */
final class TickSorter implements AutoCloseable {
    /** 24 MB in memory. Merging takes 32 kB for each run. */
    static final int RUN_TICKS = 1 << 19;

    /** While ticks arrive in order, they are appended to the last run in blocks of this size. */
    private static final int ORDERED_TICKS = 1 << 13;

    private static final int BUFFER_BYTES = 1 << 15;
    private static final int NANOS = 0;
    private static final int ID = 1;
    private static final int ORIGIN = 2;
    private static final int PRICE = 3;
    private static final int SIZE = 4;
    private static final int REST = 5;

    /** The flags above those of the decimals. They share the upper half of {@link #REST} with the symbol. */
    private static final int UPPER_FLAGS = TickFlags.withoutDecimals(-1 << Character.SIZE);

    private static final int TICK_FIELDS = 6;
    private static final int LOCAL = 6;
    private static final int START = 7;
    private static final int OPENING = 8;
    private static final int VALUES = 9;
    private static final int BAR_FIELDS = 15;

    private final int runTicks;
    private final int width;
    private final boolean ranked;
    private final List<Run> runs = new ArrayList<>();
    private final long[] written;
    private long[] ticks;
    private int count;
    private boolean inOrder;

    /** The array offsets of the ticks in memory, in sorted order. */
    private int[] order = {};

    /** Not a channel, because interrupting one reader would close a channel for all. */
    private @Nullable RandomAccessFile file;

    private record Run(long position, int ticks, long lastNanos) {}

    TickSorter(int runTicks) {
        this(runTicks, TICK_FIELDS, true);
    }

    private TickSorter(int runTicks, int width, boolean ranked) {
        this.runTicks = runTicks;
        this.width = width;
        this.ranked = ranked;
        this.written = new long[width];
        this.ticks = new long[width * 1024];
    }

    /**
     * Also keeps the fields of bars.
     *
     * @param ranked false to sort by time and origin alone, so that the ticks of a row stay together and in order
     */
    static TickSorter ofBars(boolean ranked) {
        return new TickSorter(RUN_TICKS / 4, BAR_FIELDS, ranked);
    }

    void add(FileTick tick) {
        if (count * width == ticks.length || count == runTicks) {
            makeRoom();
        }
        int at = width * count++;
        ticks[at + NANOS] = tick.nanos;
        ticks[at + ID] = tick.id;
        ticks[at + ORIGIN] = tick.origin;
        ticks[at + PRICE] = tick.price;
        ticks[at + SIZE] = tick.size;
        ticks[at + REST] = (long) tick.symbol << 32
                | (long) tick.priceDecimals << 24
                | (long) tick.sizeDecimals << 16
                | (long) (tick.flags & UPPER_FLAGS) << Integer.SIZE
                | (char) tick.flags;
        if (width == BAR_FIELDS) {
            ticks[at + LOCAL] = tick.local;
            ticks[at + START] = tick.start;
            ticks[at + OPENING] = tick.opening;
            System.arraycopy(tick.values, 0, ticks, at + VALUES, BAR_FIELDS - VALUES);
        }
        inOrder = at == 0 || (inOrder && compare(ticks, at - width, ticks, at) <= 0);
    }

    /** Sorts the last run, which stays in memory. */
    void finish() {
        order = new int[count];
        for (int index = 0; index < count; index++) {
            order[index] = index * width;
        }
        if (!inOrder) {
            sort(0, count, new int[count]);
        }
    }

    /** Reads the ticks of this and other sorters from a time on, and possibly some before it. */
    Merge read(long fromNanos, TickSorter... others) throws IOException {
        Merge merge = new Merge();
        addRuns(merge, fromNanos);
        for (TickSorter other : others) {
            other.addRuns(merge, fromNanos);
        }
        return merge;
    }

    private void addRuns(Merge merge, long fromNanos) throws IOException {
        for (int index = 0; index <= runs.size(); index++) {
            Run run = index < runs.size() ? runs.get(index) : new Run(0, count, Long.MAX_VALUE);
            RunReader reader = new RunReader(index, run.position(), run.ticks());
            if (run.lastNanos() >= fromNanos && reader.advance()) {
                merge.waiting.add(reader);
            }
        }
    }

    private void makeRoom() {
        if (count < runTicks && !(count >= ORDERED_TICKS && inOrder && followsWritten(0))) {
            ticks = Arrays.copyOf(ticks, width * Math.min(runTicks, 8 * count));
            return;
        }
        finish();
        try {
            spill(file());
        } catch (IOException full) {
            throw new UncheckedIOException(
                    "ticks cannot be sorted in " + System.getProperty("java.io.tmpdir") + ": " + full.getMessage(),
                    full);
        }
        count = 0;
    }

    /** A stable merge sort, with one comparison for each tick if they are in order already. */
    private void sort(int from, int to, int[] spare) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        sort(from, middle, spare);
        sort(middle, to, spare);
        if (compare(ticks, order[middle - 1], ticks, order[middle]) > 0) {
            System.arraycopy(order, from, spare, from, middle - from);
            for (int left = from, right = middle, next = from; left < middle; next++) {
                boolean takeRight = right < to && compare(ticks, order[right], ticks, spare[left]) < 0;
                order[next] = takeRight ? order[right++] : spare[left++];
            }
        }
    }

    private int compare(long[] one, int at, long[] other, int otherAt) {
        if (one[at + NANOS] != other[otherAt + NANOS]) {
            return Long.compare(one[at + NANOS], other[otherAt + NANOS]);
        }
        int byRank = ranked ? Long.compare(rank(one, at), rank(other, otherAt)) : 0;
        return byRank != 0 ? byRank : Long.compare(one[at + ORIGIN], other[otherAt + ORIGIN]);
    }

    /** Within one moment, splits come first, and then dividends. Other ticks follow their ids. */
    private static long rank(long[] fields, int at) {
        int kind = TickFlags.kind((char) fields[at + REST]);
        return kind == TickFlags.SPLIT ? -2 : kind == TickFlags.DIVIDEND ? -1 : Math.max(0, fields[at + ID]);
    }

    private void spill(RandomAccessFile out) throws IOException {
        // Runs stay short, so that a reader that starts at a later time can skip them.
        if (runs.isEmpty() || runs.getLast().ticks() >= runTicks || !followsWritten(order[0])) {
            runs.add(new Run(out.length(), 0, 0));
            Arrays.fill(written, 0);
        }
        Run run = runs.removeLast();
        runs.add(new Run(run.position(), run.ticks() + count, ticks[order[count - 1] + NANOS]));
        byte[] buffer = new byte[BUFFER_BYTES];
        int length = 0;
        for (int at : order) {
            length = DeltaCoding.write(ticks, at, written, buffer, length);
            if (length > BUFFER_BYTES - DeltaCoding.ROOM) {
                out.write(buffer, 0, length);
                length = 0;
            }
        }
        out.write(buffer, 0, length);
    }

    private boolean followsWritten(int at) {
        return runs.isEmpty() || compare(written, 0, ticks, at) <= 0;
    }

    /** The file has no name, so it also disappears if the process is killed. */
    private synchronized RandomAccessFile file() throws IOException {
        if (file == null) {
            Path path = Files.createTempFile("bourse-ticks", "");
            file = new RandomAccessFile(path.toFile(), "rw");
            Files.delete(path);
        }
        return file;
    }

    private synchronized void load(long position, byte[] buffer) throws IOException {
        file().seek(position);
        file().readFully(buffer, 0, (int) Math.min(buffer.length, file().length() - position));
    }

    @Override
    public synchronized void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    /** The ticks of all runs in their order. Used by one thread. */
    static final class Merge {
        private final PriorityQueue<RunReader> waiting = new PriorityQueue<>();
        private @Nullable RunReader current;

        /** Fills in the next tick. Returns false at the end. */
        boolean next(FileTick tick) throws IOException {
            if (current == null || !current.advance()) {
                current = waiting.poll();
            } else if (!waiting.isEmpty() && waiting.element().compareTo(current) < 0) {
                waiting.add(current);
                current = waiting.poll();
            }
            if (current == null) {
                return false;
            }
            long[] fields = current.fields;
            tick.nanos = fields[NANOS];
            tick.id = fields[ID];
            tick.origin = fields[ORIGIN];
            tick.price = fields[PRICE];
            tick.size = fields[SIZE];
            tick.symbol = (int) (fields[REST] >>> 32) & ~UPPER_FLAGS;
            tick.priceDecimals = (byte) (fields[REST] >>> 24);
            tick.sizeDecimals = (byte) (fields[REST] >>> 16);
            tick.flags = (char) fields[REST] | ((int) (fields[REST] >>> Integer.SIZE) & UPPER_FLAGS);
            if (fields.length == BAR_FIELDS) {
                tick.local = fields[LOCAL];
                tick.start = fields[START];
                tick.opening = fields[OPENING];
                System.arraycopy(fields, VALUES, tick.values, 0, BAR_FIELDS - VALUES);
            }
            return true;
        }
    }

    /** Reads a run of the file, or the last one from memory. */
    private final class RunReader implements Comparable<RunReader> {
        private final long[] fields = new long[width];
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private final int run;
        private final int length;
        private long bufferPosition;
        private int at;
        private int read;

        RunReader(int run, long position, int length) {
            this.run = run;
            this.bufferPosition = position;
            this.length = length;
        }

        boolean advance() throws IOException {
            if (read == length) {
                return false;
            }
            if (run == runs.size()) {
                System.arraycopy(ticks, order[read++], fields, 0, width);
                return true;
            }
            if (read++ == 0 || at > BUFFER_BYTES - DeltaCoding.ROOM) {
                bufferPosition += at;
                at = 0;
                load(bufferPosition, buffer);
            }
            at = DeltaCoding.read(buffer, at, fields);
            return true;
        }

        @Override
        public int compareTo(RunReader other) {
            int byTick = compare(fields, 0, other.fields, 0);
            return byTick != 0 ? byTick : Integer.compare(run, other.run);
        }
    }
}
