package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.chaos.FaultPlan.Fault;
import dev.bourse.chaos.FaultPlan.Kind;
import dev.bourse.chaos.HttpProbe.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverlappingFaultsTest {
    private static final Response EXPIRED = new Response(410, "no-longer-kept");

    @TempDir
    Path folder;

    @Test
    void theDefaultSeedsOverlapEveryKindOfFaultAndKillAllProcesses() {
        List<FaultPlan> plans =
                LongStream.rangeClosed(1, 10).mapToObj(FaultPlan::of).toList();

        assertThat(plans.stream()
                        .flatMap(plan -> plan.rounds().stream())
                        .flatMap(List::stream)
                        .map(Fault::kind))
                .contains(Kind.values());
        assertThat(plans)
                .anyMatch(plan -> plan.rounds().stream()
                        .flatMap(List::stream)
                        .anyMatch(fault -> fault.targets().equals(plan.layout().processes())));
    }

    @Test
    void aLostSymbolMaySkipSignalsOnlyAfterTheCursorError() throws IOException {
        assertThat(differences(true, page(1), EXPIRED, page(3))).isEmpty();
        assertThat(differences(true, page(1), page(3), EXPIRED))
                .singleElement()
                .asString()
                .contains("diverged");
    }

    @Test
    void anIntactSymbolGetsEachSignalOnceAcrossTheCursorError() throws IOException {
        assertThat(differences(false, page(1), EXPIRED, page(1), page(2), page(3)))
                .isEmpty();
        assertThat(differences(false, page(1), EXPIRED, page(3), page(3)))
                .containsExactly(
                        "1 of 3 signals are missing: A,,2000,,,0", "1 signals are false or duplicated: A,,3000,,,0");
    }

    private List<String> differences(boolean lost, Response... responses) throws IOException {
        Files.writeString(folder.resolve("states.csv"), "symbol");
        Files.writeString(folder.resolve("bars.csv"), "symbol");
        Files.writeString(folder.resolve("signals.csv"), "time,symbol,strength\n1,A,0\n2,A,0\n3,A,0");
        Iterator<Response> remaining = List.of(responses).iterator();
        CursorConsumer consumer = new CursorConsumer(path -> remaining.next());
        while (remaining.hasNext()) {
            consumer.poll();
        }
        return new BarChecker(folder, symbol -> lost).compareSignals(consumer);
    }

    private static Response page(int millis) {
        JsonObject signal = JsonObject.of("id", millis, "time", millis * 1_000, "symbol", "A", "strength", 0);
        return new Response(200, JsonObject.of("signals", JsonArray.of(signal)).encode());
    }
}
