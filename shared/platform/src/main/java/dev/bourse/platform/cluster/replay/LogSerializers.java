package dev.bourse.platform.cluster.replay;

import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.PartitionLog;
import java.io.IOException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Serializers for logs and results of log operations. Each form starts with its version. */
public final class LogSerializers {
    private static final int FIRST_TYPE = 0x426f00;

    private LogSerializers() {}

    /** Registers all serializers of a member. */
    public static void register(SerializationConfig config) {
        config.addDataSerializableFactory(LogProcessors.FACTORY, LogProcessors::create);
        add(config, 1, PartitionLog.class, LogSerializers::transferLog);
        addRecord(config, 2, LogHead.class);
        addRecord(config, 3, LogSlice.class);
        addRecord(config, 4, AppendResult.class);
    }

    /** A log with readers is preceded by an empty array as a marker, since no saved log is empty. */
    private static PartitionLog transferLog(Snapshot snapshot, @Nullable PartitionLog log) {
        byte[] saved = log == null ? null : log.toBytes();
        byte[] first = snapshot.value("log", byte[].class, log != null && log.hasReaders() ? new byte[0] : saved);
        byte[] bytes = first.length == 0 ? snapshot.value("log", byte[].class, saved) : first;
        PartitionLog transferred = log == null ? PartitionLog.of(bytes) : log;
        if (first.length == 0) {
            transferred.transferReaders(snapshot);
        }
        return transferred;
    }

    private static <T> void addRecord(SerializationConfig config, int number, Class<T> type) {
        add(config, number, type, (snapshot, value) -> snapshot.value(type.getSimpleName(), type, value));
    }

    private static <T> void add(
            SerializationConfig config, int number, Class<T> type, BiFunction<Snapshot, @Nullable T, T> transfer) {
        config.addSerializerConfig(new SerializerConfig()
                .setTypeClass(type)
                .setImplementation(new SnapshotSerializer<>(FIRST_TYPE + number, transfer)));
    }

    private record SnapshotSerializer<T>(int typeId, BiFunction<Snapshot, @Nullable T, T> transfer)
            implements StreamSerializer<T> {
        @Override
        public int getTypeId() {
            return typeId;
        }

        @Override
        public void write(ObjectDataOutput out, T object) throws IOException {
            var _ = transfer.apply(LogSnapshot.saving(out), object);
        }

        @Override
        public T read(ObjectDataInput in) throws IOException {
            return transfer.apply(LogSnapshot.loading(in), null);
        }
    }
}
