package dev.bourse.cli.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.Bourse;
import dev.bourse.cli.ReadmeBot;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxCommandIT {

    @Test
    void itPrintsOneLineWritesNoFileAndEndsWithItsInput(@TempDir Path folder) throws IOException, InterruptedException {
        List<String> command = JavaCommand.of(Bourse.class, JavaCommand.quick("-Djava.io.tmpdir=" + folder));
        command.addAll(List.of("sandbox", "--port", "0", "--empty", "--seed", "5", "--json", "--until-eof"));
        Process process = ChildProcess.withoutLog(new ProcessBuilder(command).directory(folder.toFile()));
        try (BufferedReader out = process.inputReader()) {
            JsonObject ready = new JsonObject(out.readLine());

            assertThat(ready.getLong("seed")).isEqualTo(5);
            assertThat(ready.getString("url")).startsWith("http://127.0.0.1:");
            assertThat(URI.create(ready.getString("url") + "/v1/sandbox/ready")
                            .toURL()
                            .openStream())
                    .hasContent("{\"ready\":true}");
            assertThat(folder).isEmptyDirectory();

            process.getOutputStream().close();
            assertThat(out.readLine()).isNull();
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void theBotOfTheReadmeBuys(@TempDir Path folder) throws IOException {
        List<String> command = JavaCommand.of(Bourse.class, JavaCommand.quick());
        command.addAll(List.of("sandbox", "--", "node", ReadmeBot.writeTo(folder)));

        Program.Result result = Program.run(new ProcessBuilder(command));

        assertThat(result.text()).contains("bought 0.01 at ").doesNotContain("Not supported", "which is blocked");
        assertThat(result.code()).isZero();
    }
}
