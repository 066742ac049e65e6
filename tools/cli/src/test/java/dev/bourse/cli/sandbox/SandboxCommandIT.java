package dev.bourse.cli.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.cli.Bourse;
import dev.bourse.cli.ReadmeBot;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    void theBotOfTheReadmeBuysWithThePrintedKey(@TempDir Path folder) throws IOException {
        String[] arguments = {"sandbox", "--port=0", "--seed=1", "--until-eof"};
        StringWriter printed = new StringWriter();
        Pipe input = Pipe.open();
        InputStream usual = System.in;
        System.setIn(Channels.newInputStream(input.source()));
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                () -> Bourse.commandLine(arguments)
                        .setOut(new PrintWriter(printed))
                        .execute(arguments),
                Thread.ofPlatform()::start);
        try (Pipe.SinkChannel _ = input.sink()) {
            await().until(() -> code.isDone() || printed.toString().matches("(?s).* is ready at .*\n"));
            ProcessBuilder bot = new ProcessBuilder("node", ReadmeBot.writeTo(folder));
            bot.environment().put("BOURSE_URL", wordAfter("is ready at", printed));
            bot.environment().put("BOURSE_KEY", wordAfter("  key", printed));
            bot.environment().put("BOURSE_SECRET", wordAfter("  secret", printed));

            assertThat(Program.run(bot).text()).contains("bought 0.01 at ");
        } finally {
            System.setIn(usual);
        }
        assertThat(code.join()).isZero();
    }

    private static String wordAfter(String label, StringWriter printed) {
        Matcher found = Pattern.compile(label + " +(\\S+)").matcher(printed.toString());
        assertThat(found.find()).as("%s in %s", label, printed).isTrue();
        return found.group(1);
    }
}
