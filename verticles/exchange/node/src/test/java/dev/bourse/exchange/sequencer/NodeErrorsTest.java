package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.market.snapshot.SnapshotException;
import io.aeron.cluster.client.ClusterException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node that cannot apply its journal reports the reason and the solution in one line")
class NodeErrorsTest {
    private final NodeErrors errors = new NodeErrors(NodeOptions.local(Path.of("node"), 0, 1, 1), why -> {});

    private String message(Throwable error) {
        return String.valueOf(errors.explain(new IllegalStateException(error)).getMessage());
    }

    @Test
    @DisplayName("a journal of other rules, which is not damaged")
    void explainsOtherRules() {
        assertThat(message(new ClusterException("incompatible version: 11.0.0 log=10.0.0")))
                .contains("from before release 0.2.0")
                .doesNotContain("\n");
        assertThat(message(new DivergenceException(3, 7, "its checksum does not match the journal")))
                .contains("output 7 of command 3 differs")
                .doesNotContain("damaged");
    }

    @Test
    @DisplayName("a damaged snapshot and a heap that is too small")
    void explainsDamageAndTooLittleMemory() {
        assertThat(message(new SnapshotException("block 7 is damaged"))).contains("restore the directory");
        assertThat(message(new OutOfMemoryError("Java heap space"))).contains("with a larger BOURSE_HEAP");
    }

    @Test
    @DisplayName("but an error that repeats with other numbers is logged once a minute")
    void logsRepetitionsOnce() {
        AtomicLong nanos = new AtomicLong();
        RepeatedErrors repeated = new RepeatedErrors(nanos::get);

        assertThat(repeated.admit(new ClusterException("no position 1"))).hasValue(0);
        assertThat(repeated.admit(new ClusterException("no position 22"))).isEmpty();
        assertThat(repeated.admit(new ClusterException("something else"))).hasValue(0);
        nanos.set(TimeUnit.MINUTES.toNanos(1));
        assertThat(repeated.admit(new ClusterException("no position 333"))).hasValue(1);
    }
}
