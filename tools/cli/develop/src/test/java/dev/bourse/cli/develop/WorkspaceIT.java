package dev.bourse.cli.develop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WorkspaceIT {
    @Test
    void aProgramThatDoesNotEndIsKilledAtItsDeadline() throws IOException {
        List<String> output = new CopyOnWriteArrayList<>();

        int code = new Workspace().run(".", List.of("sleep", "3600"), output::add, Duration.ofMillis(1));

        assertThat(code).isNotZero();
        assertThat(output).singleElement().asString().startsWith("bourse: killing sleep, which did not exit");
    }
}
