package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class FairHistoryTest {
    private record Item(int holder, int number) {}

    @Example
    void aBusyHolderKeepsItsNewestAndDoesNotPushOutAQuietOne() {
        FairHistory<Item> history = new FairHistory<>(8, Item::holder);
        history.add(new Item(1, 0));
        history.add(new Item(1, 1));

        IntStream.range(0, 1_000).forEach(number -> history.add(new Item(2, number)));

        assertThat(history.list().stream().map(Item::number)).containsExactly(0, 1, 994, 995, 996, 997, 998, 999);
    }

    @Property(tries = 200)
    void aCopyFromTheListDropsTheSameItemsWhichAreTheOldestOfTheirHolders(
            @ForAll List<@IntRange(max = 4) Integer> holders, @ForAll @IntRange(min = 1, max = 12) int capacity) {
        FairHistory<Item> history = new FairHistory<>(capacity, Item::holder);
        for (int number = 0; number < holders.size(); number++) {
            FairHistory<Item> copy = new FairHistory<>(capacity, Item::holder);
            history.list().forEach(copy::add);
            Item item = new Item(holders.get(number), number);

            Item dropped = history.add(item);

            assertThat(copy.add(item)).isEqualTo(dropped);
            assertThat(history.list())
                    .hasSize(Math.min(capacity, number + 1))
                    .noneMatch(
                            kept -> dropped != null && kept.holder == dropped.holder && kept.number < dropped.number);
        }
    }
}
