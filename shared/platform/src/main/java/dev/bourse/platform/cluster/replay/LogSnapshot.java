package dev.bourse.platform.cluster.replay;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.market.snapshot.SnapshotException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A snapshot in a stream of Hazelcast, for logs and their operations. It starts with the version. Not thread-safe. */
final class LogSnapshot extends Snapshot {
    private final @Nullable ObjectDataInput in;
    private final @Nullable ObjectDataOutput out;

    private interface Read<T> {
        @Nullable
        T from(ObjectDataInput in) throws IOException;
    }

    private interface Write {
        void to(ObjectDataOutput out) throws IOException;
    }

    private LogSnapshot(@Nullable ObjectDataInput in, @Nullable ObjectDataOutput out) {
        super(in != null);
        this.in = in;
        this.out = out;
    }

    static LogSnapshot saving(ObjectDataOutput out) throws IOException {
        LogSnapshot snapshot = new LogSnapshot(null, out);
        out.writeByte(snapshot.useVersion("a message of the log", DataVersion.ofCluster()));
        return snapshot;
    }

    static LogSnapshot loading(ObjectDataInput in) throws IOException {
        LogSnapshot snapshot = new LogSnapshot(in, null);
        snapshot.useVersion("a message of the log", in.readByte());
        return snapshot;
    }

    @Override
    public long number(String name, long value) {
        return transfer(name, value, ObjectDataInput::readLong, to -> to.writeLong(value));
    }

    @Override
    public int integer(String name, int value) {
        return transfer(name, value, ObjectDataInput::readInt, to -> to.writeInt(value));
    }

    @Override
    public String text(String name, String value) {
        return transfer(name, value, ObjectDataInput::readString, to -> to.writeString(value));
    }

    @Override
    public byte[] bytes(String name, byte[] values, int from, int until) {
        return transfer(name, values, ObjectDataInput::readByteArray, to -> {
            to.writeInt(until - from);
            to.write(values, from, until - from);
        });
    }

    /** Transfers whether there is a value in one byte, and then the value. */
    <T> Optional<T> optional(String name, Class<T> type, Optional<T> value) {
        boolean present = transfer(
                name, value.isPresent(), ObjectDataInput::readBoolean, to -> to.writeBoolean(value.isPresent()));
        return present ? Optional.of(value(name, type, value.orElse(null))) : Optional.empty();
    }

    private <T> T transfer(String name, T value, Read<T> read, Write write) {
        try {
            if (in != null) {
                return Objects.requireNonNull(read.from(in), name);
            }
            write.to(Objects.requireNonNull(out));
            return value;
        } catch (IOException failure) {
            throw new SnapshotException("cannot transfer " + name + ": " + failure, failure);
        }
    }
}
