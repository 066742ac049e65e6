package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.replay.LogFolder;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.cluster.store.ClusterStore;
import dev.bourse.platform.cluster.store.StoreExport;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LostLog;
import dev.bourse.platform.replica.LossReport;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real members with separate directories either continue with everything that was acknowledged, or wait. */
class ClusterStoreIT {
    private final Map<String, TestNode> nodes = new LinkedHashMap<>();
    private TestNode.TestCluster cluster = TestNode.cluster().with("cluster.partitions", "1");

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void killAll() {
        kill(nodes.keySet().toArray(String[]::new));
    }

    @Test
    void afterLosingBothReplicasThePipelineWaitsUntilOneReturnsOrAnOperatorAcceptsTheLoss() {
        // Member b is the only one in another zone, so it has the second replica.
        // With this minimum, the survivors do not reorganize while the test kills one after another.
        cluster = cluster.with("cluster.minimum", "3");
        startAll("x-c", "x-a", "y-b");
        node("x-a")
                .instruments()
                .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 100))
                .await();
        write("x-a", 1, 1);
        killAll();

        cluster = cluster.with("cluster.minimum", "2");
        start("x-c");
        await().until(() -> store("x-c").waiting().toString().contains("missing or emptied: x-a on 127.0.0.1, y-b"));
        assertThat(store("x-c").acceptLoss("").await().lost())
                .map(lost -> lost.replica().file() + lost.symbols())
                .containsExactly("state-0[ACME]", "ticks-0[ACME]");

        start("y-b");
        agree();
        assertContinuesAfter("x-c", 2, 1);
        assertThat(node("x-c").instruments().universe().bySymbol("ACME")).isPresent();
        write("x-c", 2, 2);
        killAll();

        // Its files are intact, but outdated.
        start("x-a");
        await().until(() -> !store("x-a").waiting().isEmpty());
        assertThat(acceptLoss("x-a")).isEqualTo(new LossReport(List.of("x-c", "y-b"), List.of(), true, true));
        agree();
        assertThat(node("x-a").maps().losses()).isOne();
        assertContinuesAfter("x-a", 3, 1);

        start("y-b");
        await().until(() ->
                node("y-b").telemetry().health().liveness().toString().contains("has given up"));
    }

    @Test
    void oneOfTwoZonesHasAllDataAndContinuesAfterAConfirmation() {
        startAll("x-a", "y-b");
        write("x-a", 1, 1);
        kill("x-a");
        await().until(() -> store("y-b").waiting().toString().contains("x-a"));

        assertThat(acceptLoss("y-b")).isEqualTo(new LossReport(List.of("x-a"), List.of(), false, true));
        kill("y-b");
        start("y-b");
        agree();

        assertContinuesAfter("y-b", 2, 1);
        assertThat(node("y-b").maps().losses()).isZero();
    }

    @Test
    void aLogThatHazelcastHasLostIsLoadedAgainAndNeverReadAsEmpty() {
        startAll("x-a");
        write("x-a", 1, 1);

        node("x-a").hazelcast().getMap("bourse.log.ticks").clear();

        assertThat(eventually(() -> node("x-a").logs().ticks().read(0, 0)).entries())
                .containsExactly(entry(1));
    }

    @Test
    void aDamagedReplicaIsNotMistakenForAShortOne() throws IOException {
        startAll("x-a");
        write("x-a", 1, 1);
        write("x-a", 1, 2);
        write("x-a", 1, 3);
        killAll();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder.resolve("x-a/replicas"), "ticks-0.*[0-9a-f]")) {
            Path file = files.iterator().next();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
        }
        startAll("x-a");

        assertThatThrownBy(() -> node("x-a").logs().ticks().open(0, 2).await()).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> exportTo("failed")).hasMessageContaining("cannot read the pipeline state");
        assertThat(acceptLoss("x-a").lost()).map(lost -> lost.replica().file()).containsExactly("ticks-0");
        assertThat(eventually(() -> node("x-a").logs().ticks().open(0, 9)).last())
                .isEqualTo(LostLog.afterAcceptedLoss(1));

        exportTo("restored");
        killAll();
        startAll("restored");
        assertThat(node("restored").maps().losses()).isOne();
    }

    /** In the stored directories, a wrote the first batch with epoch 1, and b the second with epoch 2. */
    @Test
    void theDirectoriesOfThePreviousReleaseAreConvertedOnce() throws IOException {
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/formats/4/cluster.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.copy(zip, file);
            }
        }
        cluster = cluster.with("log.folders", "2");
        start("a");
        // With this minimum, a test node does not wait for the cluster.
        cluster = cluster.with("cluster.minimum", "3");
        start("empty");
        await().until(() -> store("a").waiting().toString().contains("these are empty: empty"));
        kill("empty");
        cluster = cluster.with("cluster.minimum", "0");
        start("b");
        agree();

        assertThat(node("a").instruments().universe().bySymbol("ACME")).isPresent();
        assertContinuesAfter("a", 3, 2);

        killAll();
        Files.copy(folder.resolve("b/bourse.log.ticks/0-2"), folder.resolve("b/bourse.log.ticks/0-4"));
        assertThatThrownBy(() -> start("b")).hasMessageContaining("release 0.4.0 has written");
    }

    @Test
    void aSeparateDirectoryNeedsLogFoldersAndMustNotBeACopy() throws IOException {
        start("a");
        assertThatThrownBy(() -> start("b")).hasMessageContainingAll("not the same directory", "log.folders");
        killAll();

        cluster = cluster.with("log.folders", "2");
        start("a");
        Files.write(folder.resolve("b/replicas/disk-id"), Files.readAllBytes(folder.resolve("a/replicas/disk-id")));
        assertThatThrownBy(() -> start("b")).hasMessageContaining("is a copy of");
    }

    @Test
    void aBackupIsRestoredIntoOneOfSeveralDirectoriesOrIntoASingleProcess() throws IOException {
        export("x-restored", "single");

        startAll("y-empty", "x-restored");
        assertContinuesAfter("y-empty", 2, 1);
        assertThat(node("y-empty").instruments().universe().bySymbol("ACME")).isPresent();
        assertThatThrownBy(() -> requireCalendar("y-empty", "continuous"))
                .hasMessageContaining("computed with us-equities");
        write("y-empty", 2, 2);
        killAll();
        startAll("x-restored", "y-empty");
        assertContinuesAfter("x-restored", 3, 2);

        cluster = cluster.with("cluster.join", "false");
        start("single");
        assertContinuesAfter("single", 2, 1);
    }

    @Test
    void aRestoredDirectoryIsNeverIgnored() throws IOException {
        export("late", "first", "second");

        startAll("empty");
        assertThatThrownBy(() -> start("late")).hasMessageContaining("the cluster has started without it");
        killAll();

        cluster = cluster.with("log.folders", "2");
        start("first");
        cluster = cluster.with("cluster.minimum", "3");
        start("second");
        await().until(() -> store("first").waiting().toString().contains("all directories but one"));
    }

    private void export(String... names) throws IOException {
        startAll("x-a");
        node("x-a")
                .instruments()
                .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 100))
                .await();
        requireCalendar("x-a", "us-equities");
        write("x-a", 1, 1);
        for (String name : names) {
            exportTo(name);
        }
        killAll();
    }

    private void exportTo(String name) throws IOException {
        try (StoreExport export = new StoreExport(
                node("x-a").vertx(), store("x-a"), node("x-a").logs().ticks(), Duration.ZERO)) {
            export.write(folder.resolve(name));
        }
    }

    private void requireCalendar(String name, String calendar) {
        Settings settings =
                Settings.of(Map.of("log.folder", folder.resolve(name).toString()));
        new LogFolder(node(name).vertx(), node(name).maps(), settings)
                .require("calendar", calendar)
                .await();
    }

    private void startAll(String... names) {
        cluster = cluster.with("log.folders", String.valueOf(names.length))
                .with("cluster.size", String.valueOf(names.length));
        Stream.of(names).forEach(this::start);
        agree();
    }

    /** The first letter of the name is the zone. */
    private void start(String name) {
        nodes.put(
                name,
                cluster.with("node.name", name)
                        .with("cluster.failure-domain", name.substring(0, 1))
                        .with("log.folder", folder.resolve(name).toString())
                        .start("test"));
    }

    private LossReport acceptLoss(String name) {
        LossReport report = store(name).acceptLoss("0badc0de").await();
        assertThat(report.accepted()).as("with the id of another report").isFalse();
        return store(name).acceptLoss(report.id()).await();
    }

    private void agree() {
        nodes.values().forEach(node -> node.membership().agree().await());
    }

    private void kill(String... names) {
        for (String name : names) {
            Objects.requireNonNull(nodes.remove(name)).kill();
        }
    }

    private Node node(String name) {
        return Objects.requireNonNull(nodes.get(name)).node();
    }

    private ClusterStore store(String name) {
        return Objects.requireNonNull(nodes.get(name)).membership().store().orElseThrow();
    }

    private void assertContinuesAfter(String name, long epoch, int last) {
        Logs logs = node(name).logs();
        assertThat(eventually(() -> logs.ticks().open(0, epoch)).last()).isEqualTo(last);
        assertThat(logs.ticks().read(0, last - 1L).await().entries()).containsExactly(entry(last));
        assertThat(eventually(() -> logs.checkpoints("state").open(0, epoch)).newestFirst())
                .startsWith(checkpoint(last));
    }

    private void write(String name, long epoch, int sequence) {
        Logs logs = node(name).logs();
        eventually(() -> logs.ticks().open(0, epoch));
        logs.ticks()
                .append(0, epoch, List.of(entry(sequence)), Optional.empty())
                .await();
        logs.checkpoints("state")
                .store(0, epoch, checkpoint(sequence), sequence - 1L)
                .await();
    }

    /** Retries, as an owner does, and returns the first result. */
    private static <T> T eventually(Supplier<Future<T>> operation) {
        return await().ignoreExceptions().until(() -> operation.get().await(), result -> true);
    }

    private static LogEntry entry(int sequence) {
        return new LogEntry(sequence, new byte[] {(byte) sequence}, new byte[] {7});
    }

    private static Checkpoint checkpoint(int sequence) {
        return new Checkpoint(sequence, new byte[] {(byte) sequence});
    }
}
