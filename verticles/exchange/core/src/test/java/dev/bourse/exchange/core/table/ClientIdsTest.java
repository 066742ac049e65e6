package dev.bourse.exchange.core.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.schema.CoreSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.agrona.concurrent.UnsafeBuffer;

class ClientIdsTest {
    private static final int SECONDS = 3;
    private static final int ACCOUNTS = 20;

    private record Key(int account, String text) {}

    /** The entry of an id, its open order or -1, its time, and the number of ids that its account added before it. */
    private record Use(int entry, int order, long time, int number) {}

    private final OutputNumbering numbering = new OutputNumbering(new VersionInForce(CoreSchema.CORE));

    @Property(tries = 30, shrinking = ShrinkingMode.OFF)
    @Label("open, young and latest ids are known whatever other accounts send, and the table stays bounded")
    void knowsWhatItPromises(@ForAll long seed) {
        // Given a table that keeps nothing beyond its promise, with up to 300 open orders
        SplittableRandom random = new SplittableRandom(seed);
        Accounts accounts = new Accounts();
        IntStream.rangeClosed(1, ACCOUNTS).forEach(id -> accounts.open(id, Integer.MAX_VALUE));
        Retention retention = new Retention(numbering, accounts.ledger(), Ledger.ORDER_IDS, 1, Retention.LATEST);
        retention.setPeriods(SECONDS);
        ClientIds ids = ClientIds.ofReferences(numbering, retention, 0, 1);
        Map<Key, Use> used = new HashMap<>();
        List<Key> open = new ArrayList<>();
        int[] added = new int[ACCOUNTS + 1];
        int most = 1 + random.nextInt(300);
        int perSecond = 50 + random.nextInt(200);
        // When orders are placed and closed at random, most of them by account 1
        for (int i = 0; i < 12_000; i++) {
            numbering.timestamp += random.nextInt(4_000);
            if (open.size() >= most || (!open.isEmpty() && random.nextInt(3) == 0)) {
                Key closed = open.remove(random.nextInt(open.size()));
                Use use = Objects.requireNonNull(used.get(closed));
                ids.close(use.entry);
                used.put(closed, new Use(use.entry, -1, use.time, use.number));
                continue;
            }
            int account = random.nextInt(4) == 0 ? 1 + random.nextInt(ACCOUNTS) : 1;
            Key key = new Key(account, text(random, account == 1 ? 2_500 : 8));
            Use use = used.get(key);
            int entry = ids.find(id(key));
            // Then an id stays known as long as promised, and leads to its order
            if (use == null) {
                assertThat(entry).isEqualTo(ClientIds.NONE);
            } else if (use.order >= 0
                    || numbering.timestamp - use.time <= SECONDS * 1_000_000L
                    || added[account] - use.number <= Retention.LATEST) {
                assertThat(entry).isEqualTo(use.entry);
                assertThat(ids.order(entry)).isEqualTo(use.order);
                assertThat(ids.text(entry)).isEqualTo(key.text);
            }
            if (entry == ClientIds.NONE && ids.admits(accounts.find(account), perSecond)) {
                used.put(key, new Use(ids.add(found(ids, key), i), i, numbering.timestamp, added[account]++));
                open.add(key);
            }
        }
        assertThat(ids.end())
                .isLessThanOrEqualTo((most + (SECONDS + 1) * perSecond + ACCOUNTS * Retention.LATEST) * 8 / 7 + 1);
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

    private static String text(SplittableRandom random, int choices) {
        String text = String.valueOf(random.nextInt(choices));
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
