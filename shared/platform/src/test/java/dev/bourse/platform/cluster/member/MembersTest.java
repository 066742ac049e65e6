package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tracks live, dead and unknown processes. */
class MembersTest {
    private final Members members = new Members();

    @Test
    void aMemberThatLeftIsDeadUntilItReturns() {
        members.update(Set.of("a", "b"));
        members.update(Set.of("a"));
        assertThat(members.dead()).containsExactly("b");

        members.update(Set.of("a", "b"));

        assertThat(members.dead()).isEmpty();
        assertThat(members.live()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void anUnknownProcessKeepsItsLeaseForAWhile() {
        members.update(Set.of("a"));

        members.ownerFound("new", 10_000);
        members.ownerFound("new", 10_000 + Members.UNKNOWN_MILLIS - 1);
        assertThat(members.dead()).isEmpty();

        members.ownerFound("new", 10_000 + Members.UNKNOWN_MILLIS);
        assertThat(members.dead()).containsExactly("new");
    }

    @Test
    void aProcessThatHasJustJoinedIsNotDead() {
        members.update(Set.of("a"));
        members.ownerFound("new", 10_000);

        members.update(Set.of("a", "new"));
        members.ownerFound("new", 10_000 + Members.UNKNOWN_MILLIS);

        assertThat(members.dead()).isEmpty();
    }
}
