package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.client.BinaryClient;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** A client that counts in ticks must never have an order read at another price. */
class BinaryTicksIT extends BinaryVenue {

    @Test
    void anOrderKeepsItsMeaningAfterAFinerTickOrIsRefused() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        member.client.describe("ACMEUSD");
        assertThat(member.answer()).isEqualTo("ticks of 0.05 with divisor 1");

        JsonObject finer = JsonObject.of("tickSize", "0.025");
        expect(200, gateway.call("PUT", "/v1/instruments/ACMEUSD/ticks", operator, finer));

        member.client.describe("ACMEUSD");
        assertThat(member.answer()).isEqualTo("ticks of 0.025 with divisor 2");
        assertThat(place(member, order -> buy(order, "a"))).contains("ticks-changed");
        place(member, order -> buy(order, "b").price(990).tickDivisor(1));
        place(member, order -> buy(order, "c").price(1_981).tickDivisor(2));
        assertThat(member.events(2)).containsExactly("b accepted 10 at 1980", "c accepted 10 at 1981");
    }
}
