package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.agrona.concurrent.UnsafeBuffer;

class ClientIdsTest {
    private static final int KEPT = 300;

    private record Key(int account, String text) {}

    /** The entry of an id, its open order or -1, and the number of ids that were added before it. */
    private record Use(int entry, int order, int number) {}

    private final OutputNumbering numbering = new OutputNumbering();

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    @Label("client order ids lead to their open orders, and the latest ones are still known after that")
    void knowsOpenAndLatestIds(@ForAll long seed) {
        // Given a table that has to grow, with up to 700 open orders
        SplittableRandom random = new SplittableRandom(seed);
        ClientIds ids = new ClientIds(numbering, 0, KEPT);
        Map<Key, Use> used = new HashMap<>();
        List<Key> open = new ArrayList<>();
        int most = 1 + random.nextInt(700);
        int number = 0;

        // When orders are placed and closed at random
        for (int i = 0; i < 6_000; i++) {
            if (open.size() >= most || (!open.isEmpty() && random.nextInt(3) == 0)) {
                Key closed = open.remove(random.nextInt(open.size()));
                Use use = Objects.requireNonNull(used.get(closed));
                ids.close(use.entry);
                used.put(closed, new Use(use.entry, -1, use.number));
            } else {
                Key key = new Key(1 + random.nextInt(4), text(random));
                Use use = used.get(key);
                int entry = ids.find(id(key));

                // Then an id stays known as long as required, and leads to its order
                if (use != null && (use.order >= 0 || number - use.number <= KEPT)) {
                    assertThat(entry).isEqualTo(use.entry);
                    assertThat(ids.order(entry)).isEqualTo(use.order);
                    assertThat(ids.text(entry)).isEqualTo(key.text);
                } else if (use == null) {
                    assertThat(entry).isEqualTo(ClientIds.NONE);
                }
                if (entry == ClientIds.NONE) {
                    used.put(key, new Use(ids.add(found(ids, key), i), i, number++));
                    open.add(key);
                }
            }
        }
        for (Key key : open) {
            assertThat(ids.order(ids.find(id(key)))).isEqualTo(Objects.requireNonNull(used.get(key)).order);
        }
    }

    @Example
    @Label("an id has 1 to 36 printable characters and nothing after them")
    void validIds() {
        assertThat(id(new Key(1, "a")).isText()).isTrue();
        assertThat(id(new Key(1, "12345678")).isText()).isTrue();
        assertThat(id(new Key(1, "~ !")).isText()).isTrue();
        assertThat(id(new Key(1, "x".repeat(36))).isText()).isTrue();
        assertThat(id(new Key(1, "")).isText()).isFalse();
        assertThat(id(new Key(1, "")).isNone()).isTrue();
        for (int length = 1; length <= 36; length++) {
            String text = "y".repeat(length);
            assertThat(id(new Key(7, text)).isText()).isTrue();
            for (String bad : new String[] {"\0", "\u0001", "\u001f", "\u007f", "\u00e4", "\u00ff"}) {
                String damaged = bad + text.substring(1);
                assertThat(id(new Key(7, damaged)).isText()).isEqualTo(false);
                String within = text + bad + "z";
                assertThat(length > 34 || !id(new Key(7, within)).isText()).isTrue();
            }
        }
    }

    /** Looks for the id, which is required before it is added. */
    private static ClientId found(ClientIds ids, Key key) {
        ClientId id = id(key);
        assertThat(ids.find(id)).isEqualTo(ClientIds.NONE);
        return id;
    }

    private static String text(SplittableRandom random) {
        String text = String.valueOf(random.nextInt(2_500));
        return switch (random.nextInt(3)) {
            case 0 -> text;
            case 1 -> "an id of a program " + text;
            default -> "x".repeat(36 - text.length()) + text;
        };
    }

    private static ClientId id(Key key) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[40]);
        for (int i = 0; i < Math.min(36, key.text.length()); i++) {
            buffer.putByte(i, (byte) key.text.charAt(i));
        }
        buffer.putInt(36, key.account);
        ClientId id = new ClientId();
        id.read(buffer, 0);
        return id;
    }
}
