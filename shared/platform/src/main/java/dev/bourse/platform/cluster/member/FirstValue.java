package dev.bourse.platform.cluster.member;

import com.hazelcast.map.EntryProcessor;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets a number if it is not set yet, and returns the stored number. */
public record FirstValue(long value) implements EntryProcessor<String, Long, Long> {
    private static final long serialVersionUID = 1L;

    @Override
    public Long process(Map.Entry<String, Long> entry) {
        @Nullable Long there = entry.getValue();
        if (there == null) {
            entry.setValue(value);
            return value;
        }
        return there;
    }
}
