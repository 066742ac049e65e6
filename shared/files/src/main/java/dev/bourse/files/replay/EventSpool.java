package dev.bourse.files.replay;

import dev.bourse.market.replay.BookEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Events in a temporary file, so that a recording of any length is parsed once and takes no memory. The file has no
 * name, and so vanishes with the process. It consists of <em>runs</em>, each sorted by time. One thread writes all of
 * them, and then any number can read.
 */
final class EventSpool implements AutoCloseable {
    private static final int BUFFER = 1 << 14;
    private static final int EVENT_BYTES = 35;
    private static final int FILL_BYTES = 16;
    private static final int BUY = 1;
    private static final int TAKING = 2;
    private static final int SCORED = 4;
    private static final int STATUS = 8;
    private static final int PLACE_SHIFT = 4;
    private static final List<BookEvent.Status> STATUSES = List.of(BookEvent.Status.values());
    private static final List<BookEvent.Place> PLACES = List.of(BookEvent.Place.values());

    /** Not a channel, because interrupting one reader would close a channel for all. */
    private final RandomAccessFile file;

    private final ByteBuffer unwritten = ByteBuffer.allocate(BUFFER);
    private final List<Long> runEnds = new ArrayList<>();
    private long length;

    /** An instrument's index among those that have events, and the tick and lot that divide its prices and sizes. */
    record Steps(int instrument, long tick, long lot) {}

    EventSpool() throws IOException {
        Path path = Files.createTempFile("bourse-replay", "");
        try {
            file = new RandomAccessFile(path.toFile(), "rw");
        } finally {
            Files.delete(path);
        }
    }

    void add(BookEvent event) {
        room(EVENT_BYTES).putLong(event.time()).putShort((short) event.instrument());
        switch (event) {
            case BookEvent.Resting order ->
                put(
                        (order.buy() ? BUY : 0) | (PLACES.indexOf(order.place()) << PLACE_SHIFT),
                        order.id(),
                        order.price(),
                        order.size());
            case BookEvent.Taking taker -> {
                int flags = (taker.buy() ? BUY : 0) | TAKING | (taker.scored() ? SCORED : 0);
                put(flags, taker.fills().size(), taker.limit(), taker.size());
                taker.fills()
                        .forEach(fill -> room(FILL_BYTES).putLong(fill.id()).putLong(fill.size()));
            }
            case BookEvent.StatusChange change -> put(STATUS, STATUSES.indexOf(change.status()), 0, 0);
        }
    }

    private void put(int flags, long idOrCount, long price, long size) {
        unwritten.put((byte) flags).putLong(idOrCount).putLong(price).putLong(size);
    }

    void endRun() {
        room(BUFFER);
        runEnds.add(length);
    }

    private ByteBuffer room(int bytes) {
        if (unwritten.remaining() < bytes) {
            try {
                file.write(unwritten.array(), 0, unwritten.position());
            } catch (IOException full) {
                throw new UncheckedIOException("cannot write to the temporary directory", full);
            }
            length += unwritten.position();
            unwritten.clear();
        }
        return unwritten;
    }

    /** Merges the runs by time. Among events of one time, the earlier run goes first. */
    Iterator<BookEvent> read(List<Steps> steps) {
        Queue<Run> runs = new PriorityQueue<>(
                Comparator.<Run>comparingLong(run -> run.time).thenComparingLong(run -> run.end));
        long from = 0;
        for (long end : runEnds) {
            new Run(from, end).joinIfNotOver(runs);
            from = end;
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !runs.isEmpty();
            }

            @Override
            public BookEvent next() {
                Run run = runs.poll();
                if (run == null) {
                    throw new NoSuchElementException();
                }
                BookEvent event = run.rest(steps);
                run.joinIfNotOver(runs);
                return event;
            }
        };
    }

    private synchronized void read(long position, ByteBuffer into, int bytes) {
        try {
            file.seek(position);
            file.readFully(into.array(), into.position(), bytes);
            into.position(into.position() + bytes);
        } catch (IOException lost) {
            throw new UncheckedIOException("cannot read the events of the recording", lost);
        }
    }

    @Override
    public synchronized void close() {
        try {
            file.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A cursor in a run. It has already read the time of the next event. */
    private final class Run {
        private final long end;
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).flip();
        private long position;
        private long time;

        Run(long position, long end) {
            this.position = position;
            this.end = end;
        }

        void joinIfNotOver(Queue<Run> runs) {
            if (buffer.hasRemaining() || position < end) {
                time = need(EVENT_BYTES).getLong();
                runs.add(this);
            }
        }

        BookEvent rest(List<Steps> all) {
            Steps steps = all.get(buffer.getShort());
            int flags = buffer.get();
            boolean buy = (flags & BUY) != 0;
            long idOrCount = buffer.getLong();
            long price = buffer.getLong() / steps.tick;
            long size = buffer.getLong() / steps.lot;
            if ((flags & STATUS) != 0) {
                return new BookEvent.StatusChange(time, steps.instrument, STATUSES.get((int) idOrCount));
            }
            if ((flags & TAKING) == 0) {
                BookEvent.Place place = PLACES.get(flags >> PLACE_SHIFT);
                return new BookEvent.Resting(time, steps.instrument, idOrCount, buy, price, size, place);
            }
            List<BookEvent.Fill> fills = new ArrayList<>();
            while (fills.size() < idOrCount) {
                fills.add(new BookEvent.Fill(need(FILL_BYTES).getLong(), buffer.getLong() / steps.lot));
            }
            return new BookEvent.Taking(time, steps.instrument, buy, price, size, fills, (flags & SCORED) != 0);
        }

        private ByteBuffer need(int bytes) {
            if (buffer.remaining() < bytes) {
                int more = (int) Math.min(buffer.compact().remaining(), end - position);
                read(position, buffer, more);
                position += more;
                buffer.flip();
            }
            return buffer;
        }
    }
}
