package dev.bourse.platform.http.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Who has to make room when connections run out. */
class ConnectionsTest {
    private static final Party ANN = Party.of("ann");

    private final List<String> evicted = new ArrayList<>();
    private final Connections<String> table =
            new Connections<>(8, 3, (connection, limit) -> evicted.add(connection + " " + limit));

    @Test
    void aPartyAboveItsShareLosesItsOwnLeastRecentlyUsedConnection() {
        table.put("other", address(2));
        open(address(1), "a", "b", "c");
        table.touch("a");
        open(address(1), "d");

        assertThat(evicted).containsExactly("b SHARE");
    }

    @Test
    void aConnectionOnWhichAUserHasLoggedInNoLongerCountsForItsAddress() {
        table.put("ann", address(1));
        table.put("ann", ANN);
        open(address(1), "a", "b", "c", "d");

        assertThat(evicted).containsExactly("a SHARE");
    }

    @Test
    void aFullTableTakesFromTheAddressWithTheMostEvenIfAUserHasMore() {
        open(ANN, "ann1", "ann2", "ann3");
        open(address(1), "a");
        open(address(2), "b", "c");
        open(address(3), "d");
        open(address(4), "e");
        open(address(5), "f");

        assertThat(evicted).containsExactly("b CAPACITY");
    }

    @Test
    void usersWhoFillTheTableKeepNoNewcomerOut() {
        open(ANN, "ann1", "ann2");
        open(Party.of("bob"), "bob1", "bob2", "bob3");
        open(Party.of("eve"), "eve1", "eve2");
        open(address(1), "a");
        open(address(2), "b");

        assertThat(evicted).containsExactly("bob1 CAPACITY");
    }

    @Property(tries = 200)
    void noFloodOfStrangersTakesAUsersConnectionsOrExceedsTheCapacity(
            @ForAll @Size(max = 100) List<@IntRange(min = 1, max = 12) Integer> addresses) {
        Connections<Integer> flooded = new Connections<>(
                8, 3, (connection, limit) -> assertThat(connection).isNotNegative());
        IntStream.of(-1, -2, -3).forEach(connection -> flooded.put(connection, ANN));
        for (int connection = 0; connection < addresses.size(); connection++) {
            flooded.put(connection, address(addresses.get(connection)));
            assertThat(flooded.contains(connection)).isTrue();
            assertThat(flooded.size()).isLessThanOrEqualTo(8);
        }
    }

    private void open(Party party, String... connections) {
        List.of(connections).forEach(connection -> table.put(connection, party));
    }

    private static Party address(int number) {
        return Party.of(Address.parse("192.0.2." + number));
    }
}
