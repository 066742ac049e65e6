package dev.bourse.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.redis.merge.StampedValues;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Release 0.4.0 writes no stamps, in Redis or in its local copies. */
class DurableHashTest {
    private static final StampedValues COPY = configuration(5, "a", "new", "b", "1");

    @Test
    void anUnstampedCopyOutlivesAnEmptyRedisAnOldOneAndADeletedHash() {
        for (StampedValues stored :
                List.of(configuration(0), configuration(3, "a", "old", "removed", "1"), configuration(5))) {
            assertThat(stored.covers(COPY)).isFalse();
            assertThat(COPY.merge(stored)).isEqualTo(COPY);
        }
    }

    @Test
    void changesOfAGatewayThatIsNotUpgradedYetTakeEffect() {
        assertThat(configuration(6, "a", "newer").covers(COPY)).isTrue();
        assertThat(configuration(7, "@a", "90", "@@version", "6")
                        .covers(configuration(6, "a", "1", "@a", "90", "@@version", "6")))
                .isTrue();
    }

    @Test
    void aRedisWhoseVersionHasCaughtUpIsStillOutdatedAndGetsAnUnusedVersion() {
        StampedValues refilled =
                configuration(5, "b", "2", "@b", "90", "@@version", "5").refilledFrom(List.of(COPY));

        assertThat(refilled.values()).isEqualTo(Map.of("a", "new", "b", "2"));
        assertThat(refilled.version()).isEqualTo(6);
    }

    @Test
    void anUnstampedEngineListKeepsTheLaterDeployment() {
        StampedValues older = DurableHash.ENGINES.decode(JsonObject.of("version", JsonObject.of("time", 1)));
        StampedValues newer = DurableHash.ENGINES.decode(JsonObject.of("version", JsonObject.of("time", 2)));

        assertThat(List.of(newer.merge(older), older.merge(newer), newer.merge(StampedValues.EMPTY)))
                .containsOnly(newer);
    }

    @Test
    void aRestoreWinsEvenOverAChangeFromAClockThatWasAhead() {
        assertThat(configuration(0, "@@restored", "50").covers(configuration(1, "a", "1", "@a", "90")))
                .isTrue();
    }

    private static StampedValues configuration(long version, String... pairs) {
        JsonObject fields = new JsonObject();
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put(pairs[i], pairs[i + 1]);
        }
        return DurableHash.CONFIGURATION.decode(JsonObject.of("version", version, "values", fields));
    }
}
