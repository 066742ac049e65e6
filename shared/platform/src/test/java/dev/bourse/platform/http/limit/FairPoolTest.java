package dev.bourse.platform.http.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.bourse.platform.http.limit.FairPool.Place;
import dev.bourse.platform.http.limit.FairPool.Shares;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairPoolTest {
    private static final Address HERE = Address.parse("192.0.2.1");
    private static final Address THERE = Address.parse("192.0.2.2");

    private final List<String> started = new ArrayList<>();
    private final Deque<Place> running = new ArrayDeque<>();

    @Test
    void aUserAndAnAddressGetTheirShareAndOnlyAFullPoolIsOverloaded() {
        FairPool pool = new FairPool("uploads", new Shares(3, 2, 1));
        Place first = pool.take(HERE, "ann");

        Problem ofUser = assertThrows(Problem.class, () -> pool.take(THERE, "ann"));
        pool.take(HERE, null);
        Problem ofAddress = assertThrows(Problem.class, () -> pool.take(HERE, "bob"));
        pool.take(THERE, null);
        Problem ofAll = assertThrows(Problem.class, () -> pool.take(THERE, "bob"));
        first.close();
        first.close();

        assertEquals("A user can have at most 1 uploads at a time. Retry when one has finished", ofUser.detail());
        assertEquals(
                List.of(ErrorCode.TOO_MANY_REQUESTS, ErrorCode.TOO_MANY_REQUESTS, ErrorCode.OVERLOADED),
                List.of(ofUser.code(), ofAddress.code(), ofAll.code()));
        assertEquals(2, pool.admitted());
        pool.take(HERE, "ann");
    }

    @Test
    void theAddressesOfOneIpv6NetworkHaveOneShare() {
        FairPool pool = new FairPool("uploads", new Shares(9, 1, 1));
        pool.take(Address.parse("2001:db8::1"), null);

        assertThrows(Problem.class, () -> pool.take(Address.parse("2001:db8::2"), null));
    }

    @Test
    void addressesTakeTurnsAndSoDoTheUsersOfAnAddress() {
        FairPool pool = new FairPool("queries", new Shares(1, 1, 1), new Shares(9, 9, 9));
        List.of("eve", "eve", "eve", "mal").forEach(user -> enter(pool, HERE, user));
        List.of("bob", "bob").forEach(user -> enter(pool, THERE, user));

        while (!running.isEmpty()) {
            running.remove().close();
        }

        assertEquals(List.of("eve", "bob", "mal", "bob", "eve", "eve"), started);
        assertEquals(0, pool.admitted());
    }

    @Test
    void workOfOthersPassesTheQueueOfAUserAndWhoLeavesTheQueueNeverStarts() {
        FairPool pool = new FairPool("queries", new Shares(2, 2, 1), new Shares(9, 9, 9));
        enter(pool, HERE, "eve");
        Place second = enter(pool, HERE, "eve");
        enter(pool, HERE, "bob");

        second.close();
        running.remove().close();

        assertEquals(List.of("eve", "bob"), started);
    }

    private Place enter(FairPool pool, Address address, String user) {
        return pool.enter(address, user, place -> {
            started.add(user);
            running.add(place);
        });
    }
}
