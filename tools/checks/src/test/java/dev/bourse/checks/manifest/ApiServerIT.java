package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** A real API server of Kubernetes accepts each overlay. It has no nodes, so no pod runs. */
class ApiServerIT {
    /** The program etcd is installed beside it. */
    private static final ExternalProgram API_SERVER = ExternalProgram.named(
                    "kubernetes", "the API server of Kubernetes", "kube-apiserver")
            .fromConda("kubernetes-server", "etcd");

    private static final List<Process> SERVERS = new ArrayList<>();
    private static final List<String> KUBECTL = new ArrayList<>();

    @TempDir
    static Path folder;

    @BeforeAll
    static void startTheServers() throws IOException, GeneralSecurityException {
        Path server = provide(API_SERVER);
        String token = UUID.randomUUID().toString();
        int port = FreePorts.tcp();
        KUBECTL.addAll(List.of(provide(Programs.KUBECTL).toString(), "--kubeconfig=/dev/null", "--token=" + token));
        KUBECTL.addAll(List.of("--server=https://127.0.0.1:" + port, "--insecure-skip-tls-verify"));
        KUBECTL.add("--cache-dir=" + folder.resolve("cache"));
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
        Eventually.equalSlowly("ok", () -> kubectl("get", "--raw=/readyz").text());
    }

    @AfterAll
    static void stopTheServers() {
        SERVERS.forEach(server -> server.destroyForcibly().onExit().join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production"})
    void itAcceptsTheOverlayUnderTheStrictestStandardForPods(String overlay) throws IOException {
        // The kinds of the Prometheus operator are not part of Kubernetes.
        List<Map<String, Object>> documents = Manifests.render(overlay).stream()
                .filter(document -> !YamlValues.text(document, "apiVersion").startsWith("monitoring."))
                .toList();
        Path file = Files.writeString(folder.resolve(overlay + ".yaml"), new Yaml().dumpAll(documents.iterator()));
        String namespace = YamlValues.text(documents.getFirst(), "metadata", "namespace");
        kubectl("create", "namespace", namespace);
        kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/warn=restricted");

        Program.Result result = kubectl(
                "create", "--dry-run=server", "--validate=strict", "--warnings-as-errors", "--filename=" + file);

        assertThat(result.code()).as(result.text()).isZero();
        assertThat(result.text().lines()).hasSameSizeAs(documents);
    }

    private static void start(Path program, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
        command.addFirst(program.toString());
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        SERVERS.add(ChildProcess.withoutLog(builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve(program.getFileName() + ".log").toFile())));
    }

    private static Program.Result kubectl(String... arguments) {
        List<String> command = new ArrayList<>(KUBECTL);
        command.addAll(List.of(arguments));
        return Program.run(new ProcessBuilder(command));
    }

    private static Path provide(ExternalProgram program) {
        try {
            return Installer.ofThisUser(note -> {}).provide(program);
        } catch (MissingProgramException missing) {
            return abort(String.valueOf(missing.getMessage()));
        }
    }
}
