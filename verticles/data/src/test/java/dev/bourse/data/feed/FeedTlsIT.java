package dev.bourse.data.feed;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.TestCertificates;
import dev.bourse.platform.process.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedTlsIT {
    @Test
    void bothFeedsAcceptOnlyTls(@TempDir Path folder) throws Exception {
        var trust = TestCertificates.create(folder, "localhost");
        String certificate = folder + "/localhost.crt";
        Map<String, String> tls =
                Map.of("data.tls-certificate", certificate, "data.tls-key", folder + "/localhost.key");
        try (TestNode node = TestNode.alone()) {
            FeedRun run = new FeedRun(node);
            int port = run.tcp(tls, false);
            assertThat(greet(trust.getSocketFactory().createSocket("localhost", port)))
                    .isEqualTo("WELCOME 0");
            assertThat(greet(new Socket("localhost", port))).doesNotContain("WELCOME");
            run.stop();

            String url = "://localhost:" + run.http(tls) + "/v1/ticks";
            assertThat(Program.runOrThrow(
                            "curl",
                            "-sS",
                            "--cacert",
                            certificate,
                            "-H",
                            "Bourse-Vendor: acme",
                            "-d",
                            "{}",
                            "https" + url))
                    .contains("\"lines\":1");
            assertThat(Program.run("curl", "-sS", "http" + url).code()).isNotZero();
            run.stop();
        }
    }

    @Test
    void aCertificateRequiresItsKey(@TempDir Path folder) throws IOException {
        Settings settings = Settings.of(Map.of(
                "data.tls-certificate",
                Files.createFile(folder.resolve("tls.crt")).toString()));
        new TcpFeed().configure(settings);
        assertThat(settings.faults()).singleElement().asString().contains("data.tls-key");
    }

    private static String greet(Socket socket) throws IOException {
        try (socket) {
            socket.getOutputStream().write("HELLO acme\n".getBytes(US_ASCII));
            return String.valueOf(
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine());
        }
    }
}
