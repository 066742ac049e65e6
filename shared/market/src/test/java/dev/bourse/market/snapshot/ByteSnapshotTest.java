package dev.bourse.market.snapshot;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ByteSnapshotTest {
    enum Named {
        FIRST,
        SECOND
    }

    /** As the enums of SBE. */
    public enum Coded {
        LOW,
        HIGH;

        public short value() {
            return (short) (10 + ordinal());
        }
    }

    sealed interface Event {}

    record Opened(long price, boolean buy) implements Event {}

    record Closed(Coded reason) implements Event {}

    record All(int id, String name, Named kind, BigInteger sum, List<Event> events, Map<String, Long> marks) {}

    record Holder(StringBuilder owner) {}

    record Positive(int number) {
        Positive {
            if (number < 1) {
                throw new IllegalArgumentException("the number must be positive");
            }
        }
    }

    @Property(tries = 100)
    void aRecordIsLoadedAsItWasSaved(@ForAll int id, @ForAll long price, @ForAll BigInteger sum, @ForAll Named kind) {
        All all = new All(
                id,
                "Zürich €",
                kind,
                sum,
                List.of(new Opened(price, true), new Closed(Coded.HIGH)),
                Map.of("b", price, "a", 1L));
        ByteSnapshot loading = loading(saved(snapshot -> snapshot.value("all", all)));

        assertThat(loading.value("all", All.class, null)).isEqualTo(all);
        loading.finish();
    }

    @Test
    void aRecordIsStoredAsItsComponentsInTheirOrder() {
        All all = new All(
                7,
                "é",
                Named.FIRST,
                BigInteger.valueOf(256),
                List.of(new Opened(-1, true), new Closed(Coded.HIGH)),
                Map.of("b", 2L, "a", 1L));

        assertThat(HexFormat.of().formatHex(saved(snapshot -> snapshot.value("all", all))))
                .isEqualTo(String.join(
                        "",
                        "00000007",
                        "00000002c3a9",
                        "000000054649525354",
                        "000000020100",
                        "00000002" + "00000001ffffffffffffffff00000001" + "000000000000000b",
                        "00000002" + "00000001610000000000000001" + "00000001620000000000000002"));
    }

    @Test
    void theSameCodeSavesAndLoadsARangeOfAnArrayAndTheObjectsOfAMap() {
        Map<Integer, long[]> original = new TreeMap<>(Map.of(1, new long[] {1, 2, 3, 4}, 2, new long[] {5, 6, 7, 8}));
        Map<Integer, long[]> loaded = new TreeMap<>();

        transfer(loading(saved(snapshot -> transfer(snapshot, original))), loaded);

        assertThat(loaded.values()).containsExactly(new long[] {0, 2, 3, 0}, new long[] {0, 6, 7, 0});
        assertThat(original.values()).containsExactly(new long[] {1, 2, 3, 4}, new long[] {5, 6, 7, 8});
    }

    private static void transfer(Snapshot snapshot, Map<Integer, long[]> rows) {
        snapshot.objects("rows", rows, int.class, id -> new long[4], row -> snapshot.numbers("row", row, 1, 3));
    }

    @Test
    void aRecordRefersToAnObjectByItsNumber() {
        StringBuilder owner = new StringBuilder();
        byte[] bytes = saved(snapshot -> {
            snapshot.storeAsNumber(StringBuilder.class, known -> 5, id -> null);
            snapshot.values("holders", List.of(new Holder(owner)), Holder.class, never -> owner.append("added"));
        });
        List<Holder> holders = new ArrayList<>();
        Snapshot knowing = loading(bytes);
        knowing.storeAsNumber(StringBuilder.class, known -> 5, id -> id == 5 ? owner : null);
        Snapshot unknowing = loading(bytes);
        unknowing.storeAsNumber(StringBuilder.class, known -> 5, id -> null);

        knowing.values("holders", holders, Holder.class, holders::add);

        assertThat(holders).containsExactly(new Holder(owner));
        assertThat(owner).isEmpty();
        assertThatThrownBy(() -> unknowing.values("holders", holders, Holder.class, holders::add))
                .hasMessage("owner is 5, which is not in the snapshot");
    }

    @Test
    void anErrorNamesTheFieldTheValueAndWhatIsAllowed() {
        byte[] zero = saved(snapshot -> snapshot.integer("out of range, but only loading checks", 0, 1, 9));

        assertThatThrownBy(() -> loading(zero).integer("lots", 1, 1, 9)).hasMessage("lots is 0, expected 1 to 9");
        assertThatThrownBy(() -> loading(zero).expect("version", 2)).hasMessage("version is 0, expected 2");
        assertThatThrownBy(() -> loading(zero).value("reason", Coded.LOW))
                .hasMessage("reason is 0, expected one of [10, 11]");
        assertThatThrownBy(() -> loading(zero).value("size", new Positive(1))).hasMessageContaining("must be positive");
        assertThatThrownBy(() -> loading(zero).finish()).hasMessage("the snapshot has 4 trailing bytes");
    }

    @Test
    void everyTruncatedSnapshotIsRejected() {
        All all = new All(1, "x".repeat(300), Named.SECOND, BigInteger.TEN, List.of(new Opened(1, false)), Map.of());
        byte[] bytes = saved(snapshot -> snapshot.value("all", all));

        for (int length = 0; length < bytes.length; length++) {
            ByteSnapshot cut = loading(Arrays.copyOf(bytes, length));
            assertThatThrownBy(() -> cut.value("all", all))
                    .isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("truncated");
        }
    }

    private static byte[] saved(Consumer<Snapshot> transfer) {
        ByteSnapshot snapshot = ByteSnapshot.saving(BIG_ENDIAN);
        transfer.accept(snapshot);
        return snapshot.toByteArray();
    }

    private static ByteSnapshot loading(byte[] bytes) {
        return ByteSnapshot.loading(bytes, BIG_ENDIAN);
    }
}
