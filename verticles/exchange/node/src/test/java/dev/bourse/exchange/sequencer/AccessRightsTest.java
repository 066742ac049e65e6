package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What processes without a secret, or with fewer rights, can do at the ports of a node. */
class AccessRightsTest {
    private static final long SHORT_TIMEOUT = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long LONG_TIMEOUT = TimeUnit.SECONDS.toNanos(20);
    private static final String HOST = "127.0.0.1";
    private static final int INGRESS_STREAM = 101;

    @TempDir
    static Path directory;

    private static @Nullable SequencerNode started;
    private static long committed;

    @BeforeAll
    static void startNode() throws Exception {
        NodeOptions options = NodeUnderTest.options(directory, 0, 1, FreePorts.firstOf(NodePorts.OF_A_NODE));
        SequencerNode node = SequencerNode.start(options, why -> {});
        started = node;
        try (TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            List<byte[]> opening = new TestMarket().opening();
            client.sendAll(opening);
            client.awaitAnswers();
            client.await("the node's own count", () -> node.counts().commandNumber() == 1 + opening.size());
            committed = 1L + opening.size();
        }
    }

    @AfterAll
    static void endNode() {
        node().close();
    }

    @Test
    @DisplayName("A process without a secret cannot open a session over the network")
    void processesWithoutASecretHaveNoSession() {
        try (MediaDriver driver = driver("stranger", null)) {
            assertThatThrownBy(() -> session(driver, stranger()).close()).isInstanceOf(AeronException.class);
            assertThatThrownBy(() -> archive(driver, stranger(), SHORT_TIMEOUT).close())
                    .isInstanceOf(AeronException.class);
        }
        assertThat(node().refused()).isPositive();
        assertNothingCommitted();
    }

    @Test
    @DisplayName("A process without a secret or a reader cannot use the session of a gateway")
    void sessionsCannotBeUsedByOtherProcesses() {
        for (Keyring keys : new @Nullable Keyring[] {null, reader()}) {
            long before = node().refused();
            try (MediaDriver driver = driver("thief", keys);
                    Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                    ExclusivePublication ingress = aeron.addExclusivePublication(
                            "aeron:udp?term-length=64k|endpoint=" + HOST + ":" + ports().ingressPort(0),
                            INGRESS_STREAM)) {
                ExpandableArrayBuffer message = new ExpandableArrayBuffer();
                new SessionMessageHeaderEncoder()
                        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                        .leadershipTermId(0)
                        .clusterSessionId(1);
                while (node().refused() < before + 3) {
                    assertThat(ingress.offer(message, 0, AeronCluster.SESSION_HEADER_LENGTH))
                            .isNegative();
                    TestClient.IDLE.idle();
                }
                assertThat(ingress.isConnected()).isFalse();
            }
        }
        assertNothingCommitted();
    }

    @Test
    @DisplayName("A reader can list and replay, but not open a session or delete, not even in a node's session")
    void readersCanOnlyRead() {
        try (MediaDriver driver = driver("reader", reader())) {
            assertThatThrownBy(() -> session(driver, reader()).close()).isInstanceOf(AeronException.class);
            try (AeronArchive archive = archive(driver, reader(), LONG_TIMEOUT)) {
                assertThat(archive.listRecordings(0, 10, (a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p) -> {}))
                        .isPositive();
                long before = node().refused();
                long own = archive.controlSessionId();
                archive.archiveProxy()
                        .purgeRecording(0, archive.context().aeron().nextCorrelationId(), own - 1);
                while (node().refused() == before) {
                    TestClient.IDLE.idle();
                }
            }
            try (AeronArchive archive = archive(driver, reader(), LONG_TIMEOUT)) {
                assertThat(archive.getStartPosition(0)).isZero();
            }
        }
    }

    @Test
    @DisplayName("Sessions over shared memory also need a secret, and a reader's archive session can only read")
    void sharedMemoryNeedsASecret() {
        AeronCluster.Context cluster = new AeronCluster.Context()
                .aeronDirectoryName(node().driverDirectory())
                .messageTimeoutNs(LONG_TIMEOUT)
                .ingressChannel("aeron:ipc")
                .egressChannel("aeron:ipc");
        assertThatThrownBy(() -> AeronCluster.connect(cluster.clone().credentialsSupplier(wrong()))
                        .close())
                .hasMessageContaining("authenticat");
        AeronArchive.Context archive = new AeronArchive.Context()
                .aeronDirectoryName(node().driverDirectory())
                .controlRequestChannel("aeron:ipc?term-length=64k")
                .controlResponseChannel("aeron:ipc?term-length=64k");
        assertThatThrownBy(() -> AeronArchive.connect(archive.clone().credentialsSupplier(wrong()))
                        .close())
                .hasMessageContaining("authenticat");
        try (AeronArchive reading = AeronArchive.connect(archive.clone().credentialsSupplier(reader().credentials()))) {
            assertThatThrownBy(() -> reading.truncateRecording(0, 0))
                    .isInstanceOf(ArchiveException.class)
                    .hasMessageContaining("unauthorised");
        }
        assertNothingCommitted();
    }

    @Test
    @DisplayName("Only the owner can access the journal, the secrets and the shared memory")
    void otherUsersHaveNoAccess() throws Exception {
        NodeOptions options = node().options();
        for (Path folder : new Path[] {
            options.directory(),
            options.secrets(),
            Path.of(node().driverDirectory()).getParent()
        }) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                    .as(folder.toString())
                    .isEqualTo("rwx------");
        }
        for (ProcessRole role : ProcessRole.values()) {
            Path secret = options.secrets().resolve(role.file());
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                    .isEqualTo("rw-------");
        }
    }

    private static CredentialsSupplier wrong() {
        return stranger().credentials();
    }

    private static Keyring stranger() {
        return Keyring.make(directory.resolve("other-secrets"));
    }

    private static Keyring reader() {
        return node().options().keys().only(ProcessRole.READER);
    }

    private static AeronCluster session(MediaDriver driver, Keyring keys) {
        return AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .credentialsSupplier(keys.credentials())
                .messageTimeoutNs(SHORT_TIMEOUT)
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(ports().ingressEndpoints())
                .egressChannel("aeron:udp?term-length=64k|endpoint=" + HOST + ":0"));
    }

    private static AeronArchive archive(MediaDriver driver, Keyring keys, long timeout) {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .credentialsSupplier(keys.credentials())
                .messageTimeoutNs(timeout)
                .controlRequestChannel("aeron:udp?term-length=64k|endpoint=" + ports().archive(0))
                .controlResponseChannel("aeron:udp?term-length=64k|endpoint=" + HOST + ":0"));
    }

    private static MediaDriver driver(String name, @Nullable Keyring keys) {
        MediaDriver.Context context = keys == null
                ? new MediaDriver.Context()
                : SignedTransport.ofClient(keys).on(new MediaDriver.Context());
        return MediaDriver.launch(
                context.aeronDirectoryName(directory.resolve(name).toString())
                        .threadingMode(ThreadingMode.SHARED)
                        .sharedIdleStrategy(new BackoffIdleStrategy())
                        .dirDeleteOnStart(true)
                        .dirDeleteOnShutdown(true));
    }

    private static NodePorts ports() {
        return node().options().ports();
    }

    private static SequencerNode node() {
        return Objects.requireNonNull(started);
    }

    private static void assertNothingCommitted() {
        assertThat(node().counts().commandNumber()).isEqualTo(committed);
    }
}
