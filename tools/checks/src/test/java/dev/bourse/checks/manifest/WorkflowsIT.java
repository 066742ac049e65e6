package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.checks.Repository;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only GitHub runs its workflows, so a mistake in them would otherwise show after the push. */
class WorkflowsIT {
    @Test
    void actionlintAcceptsEachWorkflow() throws IOException {
        Optional<Path> actionlint = Installer.ofThisUser(note -> {}).find(Programs.ACTIONLINT);
        assumeTrue(actionlint.isPresent(), "actionlint is not installed");
        try (Stream<Path> files = Files.list(Repository.root().resolve(".github/workflows"))) {
            List<Program.Result> results = files.map(
                            file -> Program.run(actionlint.orElseThrow().toString(), file.toString()))
                    .toList();

            assertThat(results).isNotEmpty().allMatch(result -> result.code() == 0);
        }
        String ofTheGuide = DocumentExamples.of("guides/test-suites.md", "yaml").getFirst();
        assertThat(Program.run(new ProcessBuilder(actionlint.orElseThrow().toString(), "-"), ofTheGuide))
                .isEqualTo(new Program.Result(0, ""));
    }
}
