package dev.bourse.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.StateField;
import dev.bourse.web.StateBatches;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StrongestSignalsTest extends ClientsFixture {
    @Test
    void aPageGetsTheListAtFirstAndWhenItChanges() {
        log.ranking().explainBy((symbol, time) -> Optional.of("A takeover"));
        states(new StateBatches().state(0, 1, 50, 10_100));
        BrowserClient client = connect(new PageView(List.of(), List.of(), List.of(), false, false, false, true));
        tickAt(100);
        assertThat(sink(client).take()).singleElement().asString().contains("\"strongest\":[]");

        Objects.requireNonNull(market.state(0)).record()[StateField.CHANGE_5M.ordinal()] = 1_0000;
        updates.signals(List.of(StateBatches.signal(0, 1, "NEW_HIGH")));
        tickAt(5_100);
        assertThat(sink(client).take())
                .singleElement()
                .asString()
                .contains("\"strongest\":[[[1,1000,\"S00000\"", "10100,2],100,[\"range\"],\"A takeover\"]]");

        tickAt(10_100);
        assertThat(sink(client).take()).singleElement().asString().doesNotContain("strongest");
    }
}
