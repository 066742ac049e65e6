package dev.bourse.platform.cluster.replay;

import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.log.PartitionLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Entry processors that call {@link PartitionLog} on the member that has the log, and on its backup. */
public final class LogProcessors {
    /** Id of the factory that replaces Java serialization. */
    static final int FACTORY = 0x426f;

    private LogProcessors() {}

    static IdentifiedDataSerializable create(int id) {
        return switch (id) {
            case Open.ID -> new Open(0, new byte[0], false);
            case Append.ID -> new Append();
            case Trim.ID -> new Trim(0);
            case Read.ID -> new Read(0, 0, 0);
            case Head.ID -> new Head();

            case Hold.ID -> new Hold("", 0);

            default -> throw new IllegalArgumentException("processor " + id + " is not known");
        };
    }

    /** A processor that writes its version first. */
    abstract static class Processor<R> implements EntryProcessor<Integer, PartitionLog, R>, IdentifiedDataSerializable {
        private static final long serialVersionUID = 1L;

        @Override
        public final int getFactoryId() {
            return FACTORY;
        }

        @Override
        public final void writeData(ObjectDataOutput out) throws IOException {
            transfer(LogSnapshot.saving(out));
        }

        @Override
        public final void readData(ObjectDataInput in) throws IOException {
            transfer(LogSnapshot.loading(in));
        }

        /** Saves or loads the arguments of the operation, if it has any. */
        void transfer(LogSnapshot snapshot) {}
    }

    /** A processor that changes a log. */
    abstract static class Change<R> extends Processor<R> {
        private static final long serialVersionUID = 1L;

        @Override
        public final R process(Map.Entry<Integer, PartitionLog> entry) {
            PartitionLog found = entry.getValue();
            PartitionLog log = found == null ? new PartitionLog() : found;
            R result = change(log);
            entry.setValue(log);
            return result;
        }

        abstract R change(PartitionLog log);
    }

    /** Opens the log for an owner, and fences off lower epochs. */
    public static final class Open extends Change<LogHead> {
        static final int ID = 1;
        private static final long serialVersionUID = 1L;
        private long epoch;

        private byte[] copy;
        private boolean hadReaders;

        Open(long epoch, byte[] copy, boolean hadReaders) {
            this.copy = copy;
            this.hadReaders = hadReaders;
            this.epoch = epoch;
        }

        @Override
        LogHead change(PartitionLog log) {
            if (copy.length > 0) {
                log.install(epoch, PartitionLog.of(copy), hadReaders);
            }
            log.open(epoch);
            return log.head();
        }

        @Override
        void transfer(LogSnapshot snapshot) {
            epoch = snapshot.number("epoch", epoch);
            copy = snapshot.value("copy", copy);
            hadReaders = snapshot.flag("had readers", hadReaders);
        }

        @Override
        public int getClassId() {
            return ID;
        }
    }

    /** Appends the entries of an owner. */
    public static final class Append extends Change<AppendResult> {
        static final int ID = 2;
        private static final long serialVersionUID = 1L;
        private long epoch;
        private transient List<LogEntry> entries;
        private transient Optional<LogMark> mark;
        private long maxBytes;
        private Overflow overflow;
        private long nowMillis;
        private long after;

        Append() {
            this(0, new ArrayList<>(), Optional.empty(), 0, Overflow.DROP_OLDEST);
        }

        public Append(long epoch, List<LogEntry> entries, Optional<LogMark> mark, long maxBytes, Overflow overflow) {
            this.epoch = epoch;
            this.entries = entries;
            this.mark = mark;
            this.maxBytes = maxBytes;
            this.overflow = overflow;
        }

        /** The entries to append. */
        public List<LogEntry> entries() {
            return entries;
        }

        /** Requires that this writer has opened the log, and that the log has reached a sequence above 0. */
        Append after(long sequence) {
            after = sequence;
            return this;
        }

        /** Adds the writer's monotonic time, see {@link PartitionLog#elapse}. */
        Append at(long millis) {
            nowMillis = millis;
            return this;
        }

        @Override
        AppendResult change(PartitionLog log) {
            if (after > 0 && log.isBehind(epoch, after)) {
                return new AppendResult(AppendResult.Outcome.OUT_OF_ORDER, 0, 0);
            }
            log.elapse(epoch, nowMillis);
            AppendResult result = log.append(epoch, entries, maxBytes, overflow);
            mark.ifPresent(newer -> log.mark(epoch, newer));
            return result;
        }

        @Override
        void transfer(LogSnapshot snapshot) {
            epoch = snapshot.number("epoch", epoch);
            after = snapshot.number("after", after);
            snapshot.values("entries", entries, LogEntry.class, entries::add);
            mark = snapshot.optional("mark", LogMark.class, mark);
            maxBytes = snapshot.number("max bytes", maxBytes);
            overflow = snapshot.value("overflow", overflow);
            if (overflow != Overflow.DROP_OLDEST) {
                nowMillis = snapshot.number("now", nowMillis);
            }
        }

        @Override
        public int getClassId() {
            return ID;
        }
    }

    /** Drops the entries that no reader needs any more. */
    public static final class Trim extends Change<LogHead> {
        static final int ID = 3;
        private static final long serialVersionUID = 1L;
        private long sequence;

        public Trim(long sequence) {
            this.sequence = sequence;
        }

        @Override
        LogHead change(PartitionLog log) {
            log.trim(sequence);
            return log.head();
        }

        @Override
        void transfer(LogSnapshot snapshot) {
            sequence = snapshot.number("sequence", sequence);
        }

        @Override
        public int getClassId() {
            return ID;
        }
    }

    /** Moves the slot of a reader. */
    public static final class Hold extends Change<Boolean> {
        static final int ID = 8;
        private static final long serialVersionUID = 1L;

        private String reader;
        private long after;

        public Hold(String reader, long after) {
            this.reader = reader;
            this.after = after;
        }

        @Override
        Boolean change(PartitionLog log) {
            log.hold(reader, after);
            return true;
        }

        @Override
        void transfer(LogSnapshot snapshot) {
            reader = snapshot.text("reader", reader);
            after = snapshot.number("after", after);
        }

        @Override
        public int getClassId() {
            return ID;
        }
    }

    /** Reads entries from a sequence on. The result is null if the log has too low an epoch. */
    public static final class Read extends Processor<LogSlice> implements ReadOnly {
        static final int ID = 4;
        private static final long serialVersionUID = 1L;
        private long after;
        private long maxBytes;

        private long minEpoch;

        Read(long minEpoch, long after, long maxBytes) {
            this.minEpoch = minEpoch;
            this.after = after;
            this.maxBytes = maxBytes;
        }

        @Override
        public @Nullable LogSlice process(Map.Entry<Integer, PartitionLog> entry) {
            PartitionLog log = Objects.requireNonNullElseGet(entry.getValue(), PartitionLog::new);
            return log.isBehind(minEpoch, 0) ? null : log.read(after, maxBytes);
        }

        @Override
        void transfer(LogSnapshot snapshot) {
            minEpoch = snapshot.number("min epoch", minEpoch);
            after = snapshot.number("after", after);
            maxBytes = snapshot.number("max bytes", maxBytes);
        }

        @Override
        public int getClassId() {
            return ID;
        }
    }

    /** Reads the head of the log. */
    public static final class Head extends Processor<LogHead> implements ReadOnly {
        static final int ID = 5;
        private static final long serialVersionUID = 1L;

        @Override
        public LogHead process(Map.Entry<Integer, PartitionLog> entry) {
            PartitionLog log = entry.getValue();
            return log == null ? new PartitionLog().head() : log.head();
        }

        @Override
        public int getClassId() {
            return ID;
        }
    }
}
