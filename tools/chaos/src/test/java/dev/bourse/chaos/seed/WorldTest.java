package dev.bourse.chaos.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.RecordFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class WorldTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final World world = new World(1, null);
    private final List<Object> seen = new ArrayList<>();

    private record Script(String name, Consumer<World> steps) implements SeededSimulation {
        @Override
        public void run(World world) {
            steps.accept(world);
            world.runFor(SECOND);
        }
    }

    @Test
    void aPausedProcessGetsItsMessagesLaterAndInOrderAndADeadOneNever() {
        SimulatedProcess sender = world.start("sender");
        SimulatedProcess receiver = world.start("receiver");
        receiver.vertx().eventBus().consumer("a", message -> seen.add(message.body()));
        world.runFor(SECOND);

        receiver.pause(SECOND.multipliedBy(2));
        List.of(1, 2, 3, 4).forEach(number -> sender.vertx().eventBus().publish("a", number));
        world.runFor(SECOND);
        assertThat(seen).isEmpty();
        world.runFor(SECOND.multipliedBy(2));
        receiver.kill();
        sender.vertx().eventBus().publish("a", 5);
        world.runFor(SECOND);

        assertThat(seen).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aRequestAcrossAPartitionTimesOutOnVirtualTime() {
        SimulatedProcess caller = world.start("caller");
        world.start("owner").vertx().eventBus().consumer("a", message -> message.reply("answer"));
        world.runFor(SECOND);
        Future<?> answered = caller.vertx().eventBus().request("a", "question");
        world.runFor(SECOND);

        world.network().partition(List.of(caller));
        Future<?> lost = caller.vertx().eventBus().request("a", "question").timeout(5, TimeUnit.SECONDS);

        assertThat(world.runUntil(lost::failed, SECOND.multipliedBy(6))).isTrue();
        assertThat(answered.succeeded()).isTrue();
    }

    @Test
    void theTimersOfAVerticleEndWithIt() {
        Vertx vertx = world.start("process").vertx();
        Future<String> deployed =
                vertx.deployVerticle(context -> Future.succeededFuture(vertx.setPeriodic(400, seen::add)));
        world.runFor(SECOND);

        deployed.compose(vertx::undeploy);
        world.runFor(SECOND);

        assertThat(seen).hasSize(2);
    }

    @Test
    void aBrokenAssertionFailsTheSeedEvenIfItIsOnlyLogged() {
        Outcome outcome = Outcome.of(
                new Script(
                        "broken",
                        own -> own.start("process")
                                .vertx()
                                .timer(1)
                                .map(due -> {
                                    throw new AssertionError("the invariant");
                                })
                                .onFailure(failure ->
                                        LoggerFactory.getLogger(WorldTest.class).warn("retrying", failure))),
                7);

        assertThatThrownBy(outcome::orThrow)
                .hasMessageContaining("the invariant")
                .hasMessageContaining("./bourse chaos --only=broken --seed=7");
    }

    @Test
    void aDeathTearsAWriteAndAFullDiskRefusesOne() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(world, "disk");
        Path path = PrivateFiles.folder(disk.path("/a/b")).resolve("records");
        RecordFile file = RecordFile.create(path, List.of(new byte[10]));
        disk.fill(5);
        assertThatThrownBy(() -> file.append(new byte[20])).hasMessage("No space left on device");
        disk.repair();

        SimulatedProcess writer = world.start("writer");
        disk.killAtChange(1);
        writer.vertx().executeBlocking(() -> {
            file.append(new byte[10_000]);
            return seen.add("written");
        });
        world.runFor(SECOND);

        assertThat(writer.isAlive()).isFalse();
        assertThat(Files.size(path)).isBetween(19L, 10_000L);
        RecordFile.open(path, record -> seen.add(record.remaining())).close();
        assertThat(seen).containsExactly(10);
    }

    @Test
    void aLossOfPowerKeepsWhatWasForced() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(world, "disk");
        PrivateFiles.replace(disk.path("/forced"), "x".repeat(1_000));
        Files.writeString(disk.path("/cached"), "x".repeat(1_000));

        disk.losePower();

        assertThat(Files.readString(disk.path("/forced"))).hasSize(1_000);
        assertThat(Files.size(disk.path("/cached"))).isLessThan(1_000);
    }
}
