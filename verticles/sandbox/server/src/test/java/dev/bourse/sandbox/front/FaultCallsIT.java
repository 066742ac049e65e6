package dev.bourse.sandbox.front;

import static dev.bourse.sandbox.front.FaultedProgram.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Faults by scenario and by call, in a crowd. */
class FaultCallsIT {
    private static Vertx vertx;
    private static Sandbox sandbox;
    private static FaultedJsonProgram alice;

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        sandbox = await(Sandbox.start(
                SandboxOptions.DEFAULTS.withPaused(true).withSeed(1).withScenario(SandboxScenario.parse("test", """
                instruments: [{symbol: AERO01, price: 100, bands: true}]
                traders:
                  - {name: alice, faults: {script: [{fault: refusal, on: order, nth: 1}]}}
                  - {name: bob, faults: {seed: 4711}}
                """))));
        alice = new FaultedJsonProgram.OfBourse(
                vertx, sandbox, sandbox.traders().getFirst(), true);
    }

    @AfterAll
    static void stop() {
        await(vertx.close());
        await(sandbox.stop());
    }

    @Test
    void theFaultsOfAScenarioBeginAnewAfterAReset() {
        assertThat(control("DELETE", "?trader=alice", "")).contains("204");
        assertThat(await(alice.buy("a", "50.00"))).contains("\"status\":201");

        await(sandbox.reset());

        assertThat(await(alice.buy("a", "50.00"))).contains("overloaded");
        assertThat(control("GET", "?trader=alice", "")).contains("\"fault\":\"refusal\"", "your order was rejected");
    }

    @Test
    void aPartialFillFarBeyondThePriceBandCrossesACancelAndOutlivesARestore() {
        control("POST", "", "{'trader':'alice','script':[{'fault':'fill-crosses-cancel','percent':25}]}");
        assertThat(await(alice.cancel("unknown"))).contains("unknown-order");
        await(alice.buy("deep", "60.00"));

        assertThat(await(alice.cancel("deep"))).contains("\"filledQuantity\":\"5\"", "\"cancelledQuantity\":\"15\"");

        await(sandbox.save("crossed").compose(saved -> sandbox.restore("crossed")));
        assertThat(await(alice.query("deep"))).contains("\"filledQuantity\":\"5\"");
    }

    @Test
    void aSaveDuringAHaltDoesNotHaltForEver() {
        control("POST", "", "{'trader':'alice','script':[{'fault':'halt','duration':'1h'}]}");
        assertThat(await(alice.buy("halted", "50.00"))).contains("phase-refuses-orders");

        await(sandbox.save("halted").compose(saved -> sandbox.restore("halted")));

        control("DELETE", "?trader=alice", "");
        assertThat(await(alice.buy("halted", "50.00"))).contains("\"status\":201");
    }

    @Test
    void aSeedIsAnsweredWithItsScript() {
        assertThat(control("POST", "", "{'trader':'bob','seed':7}"))
                .contains(Json.encode(FaultScript.ofSeed(7).write()));
    }

    @Test
    void theKindsAreListedWithoutThoseOfTheCrashTest() {
        assertThat(control("GET", "/kinds", "")).contains("lost-answer", "dust").doesNotContain("kill", "weekend");
    }

    @Test
    void wrongFaultsAreRefusedByName() {
        assertThat(control("POST", "", "{'trader':'carol','seed':7}")).contains("404", "one of alice, bob");
        assertThat(control("POST", "", "{'trader':'bob','seed':7,'script':[]}")).contains("400", "either seed");
        assertThat(control("POST", "", "{'trader':'bob','script':[{'fault':null}]}"))
                .contains("400", "script[0].fault");
        assertThatThrownBy(() -> SandboxScenario.parse("file", "traders: [{name: bob, faults: {seed: x}}]"))
                .hasMessageContaining("faults.seed must be an integer, but is 'x'");
    }

    private static String control(String method, String query, String body) {
        return await(alice.rest(
                method,
                "/v1/sandbox/faults" + query,
                Map.of("Authorization", "Bearer " + sandbox.token(), "Content-Type", "application/json"),
                body.replace('\'', '"')));
    }
}
