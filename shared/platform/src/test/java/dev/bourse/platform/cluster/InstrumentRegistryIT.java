package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.cluster.registry.MapType;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** All members share the instruments, which can be changed at runtime. */
class InstrumentRegistryIT {
    @Test
    void instrumentsGetIdsInTheirOrderAndTakenSymbolsStayAsTheyAre() {
        try (TestNode node = TestNode.alone()) {
            InstrumentRegistry registry = node.node().instruments();
            registry.addAll(List.of(draft("A", 100), draft("B", 200))).await();

            List<Instrument> second = registry.addAll(List.of(draft("B", 999), draft("C", 300), draft("C", 1)))
                    .await();

            assertThat(second)
                    .containsExactly(draft("B", 200).withId(1), draft("C", 300).withId(2));
            assertThat(registry.universe().instruments())
                    .containsExactly(
                            draft("A", 100).withId(0),
                            draft("B", 200).withId(1),
                            draft("C", 300).withId(2));
            assertThatThrownBy(() -> registry.add(draft("A", 5)).await())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("symbol must be unique, but another instrument has 'A'");
        }
    }

    @Test
    void anIdIsNeverReused() {
        try (TestNode node = TestNode.alone()) {
            InstrumentRegistry registry = node.node().instruments();
            Instrument first = registry.add(draft("A", 100)).await();

            registry.remove("A").await();
            Instrument second = registry.add(draft("A", 100)).await();

            assertThat(first.id()).isZero();
            assertThat(second.id()).isEqualTo(1);
            assertThat(registry.universe().instruments()).containsExactly(second);
            assertThatThrownBy(() -> registry.remove("B").await()).isInstanceOf(NoSuchElementException.class);
        }
    }

    @Test
    void noIdAndNoSymbolIsGivenTwiceIfOnlyTheInstrumentsHaveSurvived() {
        try (TestNode node = TestNode.alone()) {
            InstrumentRegistry registry = node.node().instruments();
            registry.add(draft("A", 100)).await();
            node.node()
                    .maps()
                    .update(MapType.COUNTERS, "instrument.id", found -> Optional.empty())
                    .await();

            assertThat(registry.addAll(List.of(draft("A", 100), draft("B", 200)))
                            .await())
                    .containsExactly(draft("A", 100).withId(0), draft("B", 200).withId(1));
        }
    }

    @Test
    void severalInstrumentsAreRemovedTogetherAndUnknownSymbolsAreIgnored() {
        TestNode.TestCluster cluster = TestNode.cluster();
        try (TestNode first = cluster.start("data");
                TestNode second = cluster.start("state")) {
            InstrumentRegistry registry = first.node().instruments();
            registry.addAll(List.of(draft("A", 1), draft("B", 1), draft("C", 1)))
                    .await();

            registry.removeAll(List.of("A", "C", "X")).await();

            assertThat(registry.universe().instruments())
                    .containsExactly(draft("B", 1).withId(1));
            await().until(
                            () -> List.copyOf(
                                    second.node().instruments().universe().instruments()),
                            equalTo(List.of(draft("B", 1).withId(1))));
            assertThat(registry.add(draft("A", 1)).await().id()).isEqualTo(3);
        }
    }

    @Test
    void everyMemberReceivesAChangeAndALateMemberKnowsAllInstruments() {
        TestNode.TestCluster cluster = TestNode.cluster();
        try (TestNode first = cluster.start("data");
                TestNode second = cluster.start("state")) {
            List<InstrumentChange> received = new CopyOnWriteArrayList<>();
            second.node().instruments().onChange((change, universe) -> received.add(change));
            List<InstrumentDraft> many =
                    IntStream.range(0, 1_000).mapToObj(i -> draft("S" + i, i)).toList();

            first.node().instruments().addAll(many).await();
            Instrument gone = first.node().instruments().remove("S7").await();

            List<InstrumentChange> expected = new ArrayList<>();
            IntStream.range(0, 1_000)
                    .forEach(id ->
                            expected.add(new InstrumentChange.Added(many.get(id).withId(id))));
            expected.add(new InstrumentChange.Removed(gone));
            await().until(received::size, equalTo(expected.size()));
            assertThat(received).containsExactlyInAnyOrderElementsOf(expected);
            try (TestNode third = cluster.start("web")) {
                assertThat(third.node().instruments().universe().instruments())
                        .isEqualTo(first.node().instruments().universe().instruments())
                        .hasSize(999);
            }
        }
    }

    private static InstrumentDraft draft(String symbol, long price) {
        return new InstrumentDraft(symbol, 2, 0, 1, 1, price);
    }
}
