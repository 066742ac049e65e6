package dev.bourse.sandbox.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultScriptTest {
    @Test
    void aHundredSeedsHaveEachKindSeveralTimesAtTheFirstEvents() {
        Map<FaultKind, Long> early = LongStream.rangeClosed(1, 100)
                .mapToObj(FaultScript::ofSeed)
                .flatMap(script -> script.faults().stream())
                .filter(fault -> fault.nth() <= 3)
                .collect(Collectors.groupingBy(Fault::kind, Collectors.counting()));

        assertThat(early).containsOnlyKeys(FaultScript.seeded());
        assertThat(early.values()).allMatch(count -> count >= 5);
    }

    @Test
    void existingSeedsKeepTheirScripts() {
        String scripts = LongStream.range(0, 1_000)
                .mapToObj(seed -> FaultScript.ofSeed(seed).write())
                .toList()
                .toString();

        assertThat(scripts.hashCode()).isEqualTo(-20_625_630);
    }

    @Test
    void aScriptSurvivesJson() {
        for (int seed = 0; seed < 100; seed++) {
            assertThat(read(Json.encode(FaultScript.ofSeed(seed).write()))).isEqualTo(FaultScript.ofSeed(seed));
        }
        FaultScript silent = read("[{'fault':'lost-answer','ending':'silence'}]");
        assertThat(FaultScript.read(silent.write())).isEqualTo(silent);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                                 | script[0].fault must be one of
            7                                  | script[0] must be an object with the field fault, but is '7'
            {'fault':'halt','on':'fill'}       | script[0].on must be one of order,
            {'fault':'halt','nth':null}        | script[0].nth must be an integer from 1
            {'fault':'halt','duration':'2h'}   | script[0].duration must be a duration
            {'fault':'refusal','pieces':3} | script[0].pieces is not a field of refusal, expected one of fault, nth, on
            {'fault':'price-jump','percent':0} | script[0].percent must be an integer from -50
            """)
    void aWrongFieldIsRefusedByName(String item, String message) {
        assertThatThrownBy(() -> read("[" + item + "]"))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource({"kill", "restart", "outage", "midnight", "close", "weekend"})
    void aSandboxRefusesTheFaultsOfTheCrashTest(String fault) {
        assertThatThrownBy(() -> FaultScript.of(Map.of("script", List.of(Map.of("fault", fault)))))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("script[0].fault", "'" + fault + "'", "bourse crashtest");
    }

    @Test
    void aFaultIsDueFromItsEventOnUntilItHasFired() {
        FaultSchedule schedule = new FaultSchedule(read("[{'fault':'refusal','on':'cancel','nth':2}]"));
        Set<FaultTrigger> cancel = Set.of(FaultTrigger.CANCEL);

        assertThat(schedule.count(cancel).faults()).isEmpty();
        FaultSchedule.Due second = schedule.count(cancel);
        assertThat(schedule.count(Set.of(FaultTrigger.ORDER)).faults()).isEmpty();
        FaultSchedule.Due third = schedule.count(cancel);
        assertThat(third.take(third.faults().getFirst())).isTrue();
        assertThat(second.faults()).isEmpty();
    }

    @Test
    void aFullTranscriptDropsItsOldestEntriesAndKeepsWhatHasFired() {
        Transcript.Recorder recorder = new Transcript.Recorder();
        TranscriptEntry.Fired fired =
                new TranscriptEntry.Fired(0, 0, FaultScript.ofSeed(1).faults().getFirst());
        recorder.add(fired);
        IntStream.rangeClosed(1, Transcript.MAX_ENTRIES)
                .forEach(time -> recorder.add(new TranscriptEntry.Connected(time, ClientProtocol.FIX)));

        assertThat(recorder.transcript().dropped()).isOne();
        assertThat(recorder.transcript().fired()).containsExactly(fired);
    }

    @Test
    void theReferenceListsEachFaultWithItsEventsAndDefaults() throws IOException {
        String table = FaultKind.all().stream()
                .map(kind -> "| `%s` | %s | %s |"
                        .formatted(
                                kind.wireName(),
                                kind.triggers().stream()
                                        .map(FaultTrigger::wireName)
                                        .collect(Collectors.joining(", ")),
                                new TreeMap<>(kind.spec().defaults)
                                        .entrySet().stream()
                                                .map(field -> "`" + field.getKey() + ": " + field.getValue() + "`")
                                                .collect(Collectors.joining(", "))))
                .collect(Collectors.joining("\n"));

        assertThat(Files.readString(Path.of("../../../docs/reference/sandbox.md")))
                .contains(table);
    }

    private static FaultScript read(String json) {
        return FaultScript.read(new JsonArray(json.replace('\'', '"')).getList());
    }
}
