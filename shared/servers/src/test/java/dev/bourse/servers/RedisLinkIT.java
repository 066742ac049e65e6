package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The connection returns after a crash of Redis, with its subscriptions. */
@Timeout(180)
@ExtendWith(VertxExtension.class)
class RedisLinkIT {
    private Vertx vertx;

    @TempDir
    Path folder;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void connectsAgainAfterACrash() {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            RedisLink link = open(server);
            awaitConnection(link, 1);
            assertThat(link.batch(List.of(Request.cmd(Command.SET, "name", "seven"), Request.cmd(Command.GET, "name")))
                            .await()
                            .getLast()
                            .toString())
                    .isEqualTo("seven");

            server.kill();
            server.start();
            awaitConnection(link, 2);

            link.send(Request.cmd(Command.SET, "name", "eight")).await();
            assertThat(String.valueOf(
                            link.send(Request.cmd(Command.GET, "name")).await()))
                    .isEqualTo("eight");
        }
    }

    @Test
    @Tag("long")
    void aLongWaitForAnAbsentServerEndsWithAnError() {
        RedisLink link = open(EmbeddedRedis.at(folder, FreePorts.tcp()));

        assertThatThrownBy(() -> link.connected(Duration.ofSeconds(30)).await())
                .hasMessageContaining("cannot connect to Redis");
    }

    @Test
    void aRejectedCommandLeavesTheConnectionIntact() {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            RedisLink link = open(server);
            awaitConnection(link, 1);

            link.send(Request.cmd(Command.SET, "name", "seven")).await();
            assertThatThrownBy(
                            () -> link.send(Request.cmd(Command.INCR, "name")).await())
                    .hasMessageContaining("not an integer");
            assertThat(link.isConnected()).isTrue();
        }
    }

    @Test
    void theServerLeadsItsOwnProcessGroupSoThatCtrlCDoesNotReachIt() throws IOException {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            awaitConnection(open(server), 1);

            String status = Files.readString(Path.of("/proc/" + server.pid() + "/stat"));
            String group = status.substring(status.lastIndexOf(')')).split(" ")[3];

            assertThat(group).isEqualTo(String.valueOf(server.pid()));
        }
    }

    @Test
    void subscribesAgain() throws InterruptedException {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            BlockingQueue<String> messages = new LinkedBlockingQueue<>();
            RedisLink subscriber = subscribe(server, messages);
            RedisLink publisher = open(server);
            awaitConnection(subscriber, 1);
            server.kill();
            server.start();
            awaitConnection(subscriber, 2);
            awaitConnection(publisher, 1);

            publisher
                    .send(Request.cmd(Command.PUBLISH, "news", "after the crash"))
                    .await();

            assertThat(messages.poll(10, TimeUnit.SECONDS)).isEqualTo("after the crash");
        }
    }

    @Test
    void aSubscriberDetectsAServerThatStopsResponding() {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            RedisLink subscriber = RedisLink.subscriber(
                    vertx,
                    RedisAddress.parse(server.url()),
                    Duration.ofSeconds(5),
                    connection -> connection.handler(push -> {}).send(Request.cmd(Command.SUBSCRIBE, "news", "chat")));
            awaitConnection(subscriber, 1);
            assertThat(subscriber.send(Request.cmd(Command.PING)).await()).hasToString("PONG");

            assertThat(Processes.signal(server.pid(), "STOP")).isTrue();
            await().until(() -> !subscriber.isConnected());
            assertThat(Processes.signal(server.pid(), "CONT")).isTrue();

            awaitConnection(subscriber, 2);
        }
    }

    @Test
    void findsTheMasterIfTheFirstSentinelDoesNotRespond() throws IOException {
        try (EmbeddedSentinels servers = EmbeddedSentinels.start(folder);
                ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String url = servers.url().replace("@", "@127.0.0.1:" + silent.getLocalPort() + ",");

            awaitConnection(
                    RedisLink.open(
                            vertx, RedisAddress.parse(url), Duration.ofSeconds(5), opened -> Future.succeededFuture()),
                    1);
        }
    }

    @Test
    void commandsFindTheServerInItsFolder() {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            Settings settings = Settings.of(Map.of("redis.folder", folder.toString()));
            assertThat(RedisAddress.fromCommand(settings)).contains(RedisAddress.parse(server.url()));
        }
    }

    @Test
    void aUserAndAPasswordWithAnyCharactersCanConnect() {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, FreePorts.tcp(), "user anna on >a/b@c+d ~* +@all")
                .start()) {
            String url = "redis://anna:a%2Fb%40c+d@127.0.0.1:" + server.port();
            RedisLink link = RedisLink.open(
                    vertx, RedisAddress.parse(url), Duration.ofSeconds(5), connection -> Future.succeededFuture());
            awaitConnection(link, 1);

            assertThat(String.valueOf(
                            link.send(Request.cmd(Command.ACL, "WHOAMI")).await()))
                    .isEqualTo("anna");
        }
    }

    private RedisLink open(EmbeddedRedis server) {
        return RedisLink.open(
                vertx, RedisAddress.parse(server.url()), Duration.ofSeconds(5), connection -> Future.succeededFuture());
    }

    private RedisLink subscribe(EmbeddedRedis server, BlockingQueue<String> messages) {
        return RedisLink.open(vertx, RedisAddress.parse(server.url()), Duration.ofSeconds(5), connection -> {
            connection.handler(push -> {
                if (push.size() == 3 && push.get(0).toString().equals("message")) {
                    messages.add(push.get(2).toString());
                }
            });
            return connection.send(Request.cmd(Command.SUBSCRIBE, "news"));
        });
    }

    private static void awaitConnection(RedisLink link, long number) {
        await("connection " + number).until(() -> link.isConnected() && link.connections() >= number);
    }
}
