package dev.bourse.exchange.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.snapshot.SnapshotException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;

class SnapshotTest {
    private static byte[] write(long... numbers) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter writer = new SnapshotWriter((block, length) -> bytes.write(block, 0, length));
        for (long number : numbers) {
            writer.number("number", number);
        }
        writer.finish();
        return bytes.toByteArray();
    }

    private static long[] read(byte[] snapshot, int count) {
        ByteArrayInputStream bytes = new ByteArrayInputStream(snapshot);
        SnapshotReader reader = new SnapshotReader((into, length) -> bytes.readNBytes(into, 0, length));
        long[] numbers = new long[count];
        reader.numbers("number", numbers, 0, count);
        reader.finish();
        return numbers;
    }

    @Property
    @Label("a reader returns the numbers that were written")
    void theReaderReturnsTheWrittenNumbers(@ForAll long[] numbers) {
        assertThat(read(write(numbers), numbers.length)).isEqualTo(numbers);
    }

    @Example
    @Label("a snapshot of many blocks can be read, but not if it is truncated or changed")
    void aDamagedSnapshotIsRejected() {
        long[] numbers = new long[40_000];
        Arrays.setAll(numbers, i -> i * 0x9E3779B97F4A7C15L);
        byte[] snapshot = write(numbers);
        assertThat(read(snapshot, numbers.length)).isEqualTo(numbers);
        for (int at = 0; at < snapshot.length; at += 997) {
            byte[] cut = Arrays.copyOf(snapshot, at);
            assertThatThrownBy(() -> read(cut, numbers.length)).isInstanceOf(SnapshotException.class);
            byte[] changed = snapshot.clone();
            changed[at] ^= 1;
            assertThatThrownBy(() -> read(changed, numbers.length)).isInstanceOf(SnapshotException.class);
        }
    }

    @Example
    @Label("the error message names the problem")
    void theErrorMessageNamesTheProblem() {
        assertThatThrownBy(() -> read(new byte[100], 1)).hasMessage("not a snapshot: invalid magic number");
        byte[] newer = write(1);
        newer[8] = 9;
        assertThatThrownBy(() -> read(newer, 1)).hasMessage("the snapshot version must be 1, but is 9");
        assertThatThrownBy(() -> read(write(1, 2), 1)).hasMessage("the snapshot has more data than expected");
        assertThatThrownBy(() -> read(write(1), 2)).hasMessage("the snapshot ends early");
    }
}
