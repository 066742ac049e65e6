package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.snapshot.SnapshotException;
import io.aeron.cluster.client.ClusterException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node that cannot apply its journal reports the reason and the solution in one line")
class NodeErrorsTest {
    private final NodeErrors errors = new NodeErrors(NodeOptions.local(Path.of("node"), 0, 1, 1), why -> {});

    private String message(Throwable error) {
        return String.valueOf(errors.explain(new IllegalStateException(error)).getMessage());
    }

    @Test
    @DisplayName("a journal or snapshot of another version")
    void explainsAnotherVersion() {
        assertThat(message(new ClusterException("incompatible version: 4.0.0 log=3.0.0")))
                .contains("written by another version of Bourse")
                .doesNotContain("\n");
        assertThat(message(new SnapshotException("version of the state is 3, it must be 4 to 4")))
                .contains("written by another version of Bourse");
    }

    @Test
    @DisplayName("a damaged snapshot and a heap that is too small")
    void explainsDamageAndTooLittleMemory() {
        assertThat(message(new SnapshotException("block 7 is damaged"))).contains("Restore the directory");
        assertThat(message(new OutOfMemoryError("Java heap space"))).contains("with a larger BOURSE_HEAP");
    }
}
