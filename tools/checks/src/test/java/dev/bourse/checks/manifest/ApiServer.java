package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import dev.bourse.programs.ExternalProgram;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.yaml.snakeyaml.Yaml;

/** A real API server of Kubernetes on loopback, with its etcd. It has no controllers and no nodes. */
final class ApiServer implements AutoCloseable {
    /** The program etcd is installed beside it. */
    private static final ExternalProgram API_SERVER = ExternalProgram.named(
                    "kubernetes", "API server of Kubernetes", "kube-apiserver")
            .fromConda("kubernetes-server", "etcd");

    private final List<Process> servers = new ArrayList<>();
    private final List<String> kubectl = new ArrayList<>();
    private final int port = FreePorts.tcp();
    private final Path folder;

    /** Returns when the server is ready. Skips the test if its programs cannot be installed. */
    ApiServer(Path folder) throws IOException, GeneralSecurityException {
        this.folder = Files.createDirectories(folder);
        Path server = provide(API_SERVER);
        String token = UUID.randomUUID().toString();
        kubectl.addAll(List.of(provide(Programs.KUBECTL).toString(), "--kubeconfig=/dev/null", "--token=" + token));
        kubectl.addAll(List.of("--server=https://127.0.0.1:" + port, "--insecure-skip-tls-verify"));
        kubectl.add("--cache-dir=" + folder.resolve("cache"));
        Files.writeString(folder.resolve("tokens"), token + ",test,1,system:masters\n");
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                folder.resolve("key"),
                "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n"
                        .formatted("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key)));
        start(
                server.resolveSibling("etcd"),
                "--unsafe-no-fsync --listen-client-urls=unix://etcd:0 --advertise-client-urls=unix://etcd:0"
                        + " --listen-peer-urls=unix://peers:0");
        start(
                server,
                "--etcd-servers=unix://etcd:0 --bind-address=127.0.0.1 --secure-port=" + port
                        + " --advertise-address=192.0.2.1 --endpoint-reconciler-type=none --cert-dir=certificates"
                        + " --token-auth-file=tokens --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24"
                        + " --service-account-issuer=test --service-account-key-file=key"
                        + " --service-account-signing-key-file=key");
        await().pollInterval(Polling.SLOW)
                .until(() -> kubectl("get", "--raw=/readyz").text(), equalTo("ok"));
    }

    int port() {
        return port;
    }

    /** The certificates by which a pod knows the server, in PEM. */
    String authority() throws IOException {
        return Files.readString(folder.resolve("certificates/apiserver.crt"));
    }

    Program.Result kubectl(String... arguments) {
        List<String> command = new ArrayList<>(kubectl);
        command.addAll(List.of(arguments));
        return Program.run(new ProcessBuilder(command));
    }

    /**
     * Sends objects, and returns a line for each. The kinds of the Prometheus operator are left out, since they are not
     * part of Kubernetes.
     */
    List<String> send(List<Map<String, Object>> documents, String... command) throws IOException {
        List<Map<String, Object>> known = documents.stream()
                .filter(document -> !YamlValues.text(document, "apiVersion").startsWith("monitoring."))
                .toList();
        Path file = Files.writeString(folder.resolve("objects.yaml"), new Yaml().dumpAll(known.iterator()));
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--filename=" + file);
        Program.Result result = kubectl(arguments.toArray(String[]::new));
        assertThat(result.code()).as(result.text()).isZero();
        assertThat(result.text().lines()).hasSameSizeAs(known);
        return result.text().lines().toList();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }

    /** Skips the test if the program cannot be installed. */
    static Path provide(ExternalProgram program) {
        try {
            return Installer.ofThisUser(note -> {}).provide(program);
        } catch (MissingProgramException missing) {
            return abort(String.valueOf(missing.getMessage()));
        }
    }

    private void start(Path program, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
        command.addFirst(program.toString());
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        servers.add(ChildProcess.withoutLog(builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve(program.getFileName() + ".log").toFile())));
    }
}
