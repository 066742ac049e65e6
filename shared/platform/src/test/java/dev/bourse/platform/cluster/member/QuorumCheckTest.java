package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** At most one half of a split cluster works, even if both are equal. */
class QuorumCheckTest {
    private static final List<String> SIX = List.of("a", "b", "c", "d", "e", "f");

    private final QuorumCheck quorumCheck = new QuorumCheck(3, 6);

    @Test
    void ofTwoEqualHalvesTheOneWithTheOldestMemberWorks() {
        assertThat(quorumCheck.isMet(SIX, 0)).isTrue();
        assertThat(quorumCheck.isMet(List.of("a", "d", "f"), 1)).isTrue();
        assertThat(quorumCheck.isMet(List.of("b", "c", "e"), 1)).isFalse();
        assertThat(quorumCheck.refusal(List.of("b", "c", "e")))
                .isEqualTo("suspended: the 3 visible members are exactly half of 6, without the oldest" + " member");
    }

    @Test
    void theOldestMemberStaysTheSameWhileMembersDisappearOneByOne() {
        quorumCheck.isMet(SIX, 0);
        assertThat(quorumCheck.isMet(SIX.subList(1, 6), 10)).isTrue();
        assertThat(quorumCheck.isMet(List.of("b", "d", "e", "f"), 1_000)).isTrue();
        assertThat(quorumCheck.isMet(List.of("b", "d", "e"), 2_000)).isFalse();
    }

    @Test
    void theNextMemberBecomesTheOldestAfterAWhile() {
        quorumCheck.isMet(SIX, 0);
        quorumCheck.isMet(SIX.subList(1, 6), 10);
        quorumCheck.isMet(SIX.subList(1, 6), 10 + QuorumCheck.SETTLED_MILLIS);
        assertThat(quorumCheck.isMet(List.of("b", "d", "e"), 20_000)).isTrue();
        assertThat(quorumCheck.oldest()).isEqualTo("b");
    }

    @Test
    void lessThanHalfNeverWorksAndMoreThanHalfAlways() {
        assertThat(quorumCheck.isMet(List.of("a", "b"), 0)).isFalse();
        assertThat(quorumCheck.refusal(List.of("a", "b"))).isEqualTo("suspended: only 2 members visible, 3 required");
        assertThat(quorumCheck.isMet(SIX.subList(2, 6), 0)).isTrue();
        assertThat(new QuorumCheck(5, 6).isMet(SIX.subList(2, 6), 0)).isFalse();
    }

    @Test
    void exactlyHalfWorksOnlyIfTheOldestMemberIsKnown() {
        assertThat(quorumCheck.isMet(List.of("a", "d", "f"), 0)).isFalse();
        quorumCheck.learn("a");
        quorumCheck.learn("d");
        assertThat(quorumCheck.isMet(List.of("a", "d", "f"), 0)).isTrue();
        assertThat(quorumCheck.isMet(List.of("d", "f", "x"), 0)).isFalse();
    }

    @Test
    void aMemberThatAnnouncedToLeaveIsNotExpected() {
        quorumCheck.isMet(SIX, 0);
        quorumCheck.leaves("a", SIX, 1);
        assertThat(quorumCheck.oldest()).isEqualTo("b");
        quorumCheck.leaves("e", SIX, 1);
        assertThat(quorumCheck.isMet(List.of("b", "c", "d", "f"), 2)).isTrue();
        quorumCheck.leaves("f", List.of("b", "c", "d", "f"), 3);
        assertThat(quorumCheck.isMet(List.of("c", "d", "b"), 4)).isTrue();
        assertThat(quorumCheck.isMet(List.of("b", "c"), 5)).isFalse();
        assertThat(quorumCheck.refusal(List.of("b", "c"))).isEqualTo("suspended: only 2 members visible, 3 required");
    }

    @Test
    void aMemberThatReturnsCountsAgain() {
        quorumCheck.isMet(SIX, 0);
        quorumCheck.leaves("f", SIX, 1);
        quorumCheck.isMet(SIX.subList(0, 5), 2);
        quorumCheck.isMet(SIX, 3);
        assertThat(quorumCheck.isMet(List.of("b", "c", "d"), 4)).isFalse();
        assertThat(quorumCheck.isMet(List.of("b", "c", "d", "e"), 5)).isTrue();
    }

    @Test
    void withoutAQuorumAnAnnouncementToLeaveIsIgnored() {
        quorumCheck.isMet(SIX, 0);
        List<String> half = List.of("b", "c", "d");
        assertThat(quorumCheck.isMet(half, 1)).isFalse();
        quorumCheck.leaves("d", half, 2);
        quorumCheck.isMet(List.of("b", "c"), 3);
        assertThat(quorumCheck.isMet(half, 4)).isFalse();
    }

    @Test
    void additionalMembersCountAfterAWhileAndUntilTheyLeave() {
        List<String> eight = List.of("a", "b", "c", "d", "e", "f", "g", "h");
        List<String> half = List.of("c", "d", "e", "f");
        quorumCheck.isMet(eight, 0);
        assertThat(quorumCheck.isMet(half, 1)).isTrue();
        quorumCheck.isMet(eight, 2);
        quorumCheck.isMet(eight, 2 + QuorumCheck.SETTLED_MILLIS);
        assertThat(quorumCheck.isMet(half, 20_000)).isFalse();
        assertThat(quorumCheck.refusal(half)).contains("exactly half of 8");
        quorumCheck.isMet(eight, 20_001);
        quorumCheck.leaves("h", eight, 20_002);
        assertThat(quorumCheck.isMet(half, 20_003)).isTrue();
    }

    @Test
    void withoutASizeTheMinimumAloneCounts() {
        QuorumCheck unsized = new QuorumCheck(2, 0);
        assertThat(List.of(
                        unsized.isMet(List.of("a"), 0),
                        unsized.isMet(List.of("a", "b"), 0),
                        unsized.isMet(List.of("c", "d"), 0)))
                .containsExactly(false, true, true);
    }

    /**
     * Splits the members at random several times. Each member loses the others one by one within two seconds, and the
     * halves are joined again for long enough to settle. Some members leave just before the split, and not all others
     * know. Both halves must never work after they have detected the split.
     */
    @Property
    void theTwoPartsNeverBothWork(@ForAll long seed) {
        Random random = new Random(seed);
        int size = 2 + random.nextInt(7);
        List<String> all =
                IntStream.range(0, size).mapToObj(number -> "m" + number).toList();
        Map<String, QuorumCheck> rules = new HashMap<>();
        all.forEach(member -> rules.put(member, new QuorumCheck((size + 1) / 2, size)));
        long now = 0;
        for (int split = 0; split < 5; split++) {
            for (QuorumCheck rule : rules.values()) {
                rule.isMet(all, now);
                rule.isMet(all, now + QuorumCheck.SETTLED_MILLIS);
            }
            now += 2 * QuorumCheck.SETTLED_MILLIS;
            List<String> staying = someLeave(all, rules, random, now);
            TreeSet<String> one = new TreeSet<>();
            staying.stream().filter(member -> random.nextBoolean()).forEach(one::add);
            List<String> works = new ArrayList<>();
            for (String member : staying) {
                List<String> visible = new ArrayList<>(staying);
                List<String> gone = new ArrayList<>(staying);
                gone.removeIf(other -> one.contains(other) == one.contains(member));
                Collections.shuffle(gone, random);
                boolean working = Objects.requireNonNull(rules.get(member)).isMet(visible, now);
                for (String other : gone) {
                    visible.remove(other);
                    working = Objects.requireNonNull(rules.get(member)).isMet(visible, now + random.nextInt(2_000));
                }
                if (working) {
                    works.add(member);
                }
            }
            boolean both = works.stream().anyMatch(one::contains)
                    && works.stream().anyMatch(member -> !one.contains(member))
                    && !one.isEmpty()
                    && one.size() < staying.size();
            assertThat(both).as("%s of %s cut at %s", works, staying, one).isFalse();
            now += 5_000;
        }
    }

    /** Up to two members leave. Each other member is informed with a probability of 75 %. */
    private static List<String> someLeave(List<String> all, Map<String, QuorumCheck> rules, Random random, long now) {
        List<String> staying = new ArrayList<>(all);
        for (int leave = random.nextInt(3); leave > 0 && staying.size() > 1; leave--) {
            String leaver = staying.get(random.nextInt(staying.size()));
            for (String member : staying) {
                if (!member.equals(leaver) && random.nextInt(4) > 0) {
                    Objects.requireNonNull(rules.get(member)).leaves(leaver, staying, now);
                }
            }
            staying.remove(leaver);
            for (String member : staying) {
                Objects.requireNonNull(rules.get(member)).isMet(staying, now);
            }
        }
        return staying;
    }
}
