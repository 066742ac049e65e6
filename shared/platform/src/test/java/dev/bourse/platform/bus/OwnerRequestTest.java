package dev.bourse.platform.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests reach the owner of a partition again after a failover. */
@ExtendWith(VertxExtension.class)
class OwnerRequestTest {
    private static final String ADDRESS = "owner";
    private static final long TIMEOUT_SECONDS = 30;
    /** No request times out in a test. */
    private static final long NEVER_MILLIS = 600_000;

    private Vertx vertx;
    private Context context;
    private final BlockingQueue<Message<JsonObject>> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final AtomicInteger absences = new AtomicInteger();
    private OwnerRequest<String> request;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        request = new OwnerRequest<>(
                vertx,
                ADDRESS,
                () -> new JsonObject().put("op", "latest"),
                answer -> {
                    answers.add(answer);
                    return !answer.equals("former owner");
                },
                absences::incrementAndGet,
                NEVER_MILLIS);
    }

    @Test
    void aRequestIsRepeatedUntilThereIsAnOwner() throws Exception {
        context.runOnContext(own -> request.ask());
        await().until(() -> absences.get() > 0);
        owner();
        received().reply("owner");
        assertThat(answer()).isEqualTo("owner");
    }

    /** After a process was killed, the event bus still has its address for a moment. */
    @Test
    void theRequestGoesToTheSuccessorOfADeadOwnerAndALateAnswerIsIgnored() throws Exception {
        MessageConsumer<JsonObject> dead = owner();
        context.runOnContext(own -> request.ask());
        Message<JsonObject> unanswered = received();
        dead.unregister().await();

        owner();
        context.runOnContext(own -> request.ownerChanged());
        Message<JsonObject> second = received();
        unanswered.reply("dead owner");
        second.reply("successor");
        assertThat(answer()).isEqualTo("successor");
        assertThat(absences).hasValue(0);
    }

    @Test
    void aRequestIsRepeatedAfterAnAnswerOfAFormerOwner() throws Exception {
        owner();
        context.runOnContext(own -> request.ask());
        received().reply("former owner");
        received().reply("owner");
        assertThat(answer()).isEqualTo("former owner");
        assertThat(answer()).isEqualTo("owner");
    }

    @Test
    void aRequestDuringAnotherFollowsItsAnswer() throws Exception {
        owner();
        context.runOnContext(own -> {
            request.ask();
            request.ask();
            request.ask();
        });
        received().reply("first");
        received().reply("second");
        assertThat(answer()).isEqualTo("first");
        assertThat(answer()).isEqualTo("second");
        assertThat(requests).isEmpty();
    }

    private MessageConsumer<JsonObject> owner() {
        MessageConsumer<JsonObject> consumer = vertx.eventBus().consumer(ADDRESS, requests::add);
        consumer.completion().await();
        return consumer;
    }

    private Message<JsonObject> received() throws InterruptedException {
        Message<JsonObject> message = requests.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(message).isNotNull();
        return message;
    }

    private String answer() throws InterruptedException {
        return answers.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
