package dev.bourse.crashtest.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Scanner;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.SessionID;
import quickfix.field.EncryptMethod;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgType;
import quickfix.field.Password;
import quickfix.field.Username;

/** The program of the sandbox's archive, with only its own libraries. */
class SandboxApplicationIT {
    private static final Path PROGRAM = Path.of("target/bourse-crashtest-program.jar");

    @TempDir
    Path folder;

    @Test
    void itHasNeitherTheLargeLibrariesNorTheOtherGroups() throws IOException {
        try (JarFile jar = new JarFile(PROGRAM.toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
                    .contains("bourse-webroot", "bourse-binance")
                    .doesNotContain("duckdb", "onnx", "aeron", "hazelcast", "postgres", "pg-client", "redis")
                    .doesNotContain("standalone", "exchange-node", "reporting", "history");
        }
    }

    @Test
    void everyPartOfTheSandboxRunsWithoutThem() throws Exception {
        Path errors = folder.resolve("errors");
        Process sandbox = ChildProcess.withoutLog(bourse("sandbox", "--port=0", "--paused", "--json", "--until-eof")
                .redirectError(errors.toFile()));
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            String line = sandbox.inputReader(StandardCharsets.UTF_8).readLine();
            assertThat(line).as(Files.readString(errors)).isNotNull();
            JsonObject ready = new JsonObject(line);
            Api api = new Api(http, ready.getString("url"));
            String token = ready.getString("token");

            api.post("/v1/sandbox/save", token, "{'name':'start'}");
            String alice = new JsonObject(api.post("/v1/sandbox/session", token, "{'trader':'alice'}"))
                    .getString("accessToken");
            api.post("/v1/order", alice, "{'symbol':'BTCUSDT','side':'buy','orderType':'market','quantity':'0.1'}");
            assertThat(api.get("/")).contains("<html");
            api.post("/v1/sandbox/step", token, "{'duration':'5s'}");
            assertThat(api.get("/v1/analysis/instruments")).contains("instruments");
            assertThat(api.get("/v1/marketdata/trades?symbol=BTCUSDT")).contains("price");
            assertThat(api.get("/api/v3/depth?symbol=BTCUSDT")).contains("bids");
            assertThat(fixLogon(ready)).contains("35=A");
            api.post("/v1/sandbox/restore", token, "{'name':'start'}");

            sandbox.getOutputStream().close();
            assertThat(sandbox.waitFor()).isZero();
            assertThat(errors).content().doesNotContain("NoClassDefFoundError");
        } finally {
            sandbox.destroyForcibly();
        }
    }

    @Test
    void whatItLacksIsInTheFullArchive() throws IOException {
        Path zstd = Files.write(folder.resolve("day.dbn.zst"), HexFormat.of().parseHex("28b52ffd"));

        for (ProcessBuilder lacking : List.of(bourse("run"), bourse("sandbox", "--replay", zstd.toString()))) {
            Program.Result result = Program.run(lacking);
            assertThat(result.text()).contains("the full archive, bourse-VERSION.tar.gz");
            assertThat(result.code()).isEqualTo(1);
        }
    }

    /** Unlike the JVMs of other tests, it verifies its classes, because that can load one that is missing. */
    private static ProcessBuilder bourse(String... arguments) {
        List<String> command = JavaCommand.of(PROGRAM, JavaCommand.quick("-XX:+BytecodeVerificationRemote"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Returns the answer without its checksum. */
    private static String fixLogon(JsonObject ready) throws IOException {
        JsonObject trader = ready.getJsonArray("traders").getJsonObject(0);
        FixBody logon = new FixBody(MsgType.LOGON)
                .put(EncryptMethod.FIELD, "0")
                .put(HeartBtInt.FIELD, "30")
                .put(Username.FIELD, trader.getString("key"))
                .put(Password.FIELD, trader.getString("secret"));
        String frame = new FixFrames(new SessionID("FIX.4.4", "BOT", "BOURSE")).frame(logon, 1, Clock.SYSTEM.millis());
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ready.getInteger("fixPort"));
                Scanner answers = new Scanner(socket.getInputStream(), StandardCharsets.ISO_8859_1)) {
            socket.getOutputStream().write(frame.getBytes(StandardCharsets.ISO_8859_1));
            return answers.useDelimiter("\u000110=").next();
        }
    }

    private record Api(HttpClient http, String url) {
        String get(String path) {
            return send(HttpRequest.newBuilder(URI.create(url + path)));
        }

        String post(String path, String token, String body) {
            return send(HttpRequest.newBuilder(URI.create(url + path))
                    .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
        }

        private String send(HttpRequest.Builder request) {
            HttpResponse<String> response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join();
            assertThat(response.statusCode()).as(response.body()).isLessThan(300);
            return response.body();
        }
    }
}
