package dev.bourse.web.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.cluster.registry.SharedTexts;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two processes share a cache that executes calls in any order. Only the first one receives its events. */
class ChatTest {
    private final ShuffledCache cache = new ShuffledCache();
    private long nanos;
    private final Chat first = new Chat(cache, () -> nanos, 6);
    private final Chat second = new Chat(cache, () -> nanos, 6);

    ChatTest() {
        first.start();
    }

    @Test
    void textsThatRaceAtBothProcessesAreStoredOnceInOneOrderAndTheNewestAreKept() {
        for (int round = 0; round < 90; round++) {
            List<Future<ChatMessage>> sent = new ArrayList<>();
            for (String user : List.of("ann", "bob", "eve")) {
                sent.add(first.send("floor", text(user, "t" + round)));
                sent.add(second.send("floor", text(user, "t" + round)));
            }
            assertThat(done(Future.all(sent)).list().stream().distinct()).hasSize(3);
        }

        List<ChatMessage> kept = done(first.read("floor", "ann", 0));
        assertThat(kept)
                .map(ChatMessage::sequence)
                .isEqualTo(LongStream.rangeClosed(71, 270).boxed().toList());
        assertThat(done(second.read("floor", "bob", 0))).isEqualTo(kept);
        assertThat(cache.texts).hasSize(RoomQueue.KEPT);
    }

    @Test
    void aProcessThatMissedMoreThanAWholeQueueContinuesAtItsEnd() {
        for (int i = 0; i < 450; i++) {
            done(first.send("floor", text("ann", "t" + i)));
        }

        assertThat(done(second.send("floor", text("ann", "t300"))).sequence()).isEqualTo(301);
        assertThat(done(second.send("floor", text("ann", "new"))).sequence()).isEqualTo(451);
    }

    @Test
    void onlyMembersReadAndWriteAndOnlyTheOwnerChoosesThem() {
        done(first.create("desk", "Desk", "ann"));
        assertThat(refusal(second.read("desk", "bob", 0))).isEqualTo(ErrorCode.UNKNOWN_ROOM);
        assertThat(refusal(first.add("desk", "bob", "ann"))).isEqualTo(ErrorCode.UNKNOWN_USER);

        done(second.enter("bob"));
        done(first.add("desk", "bob", "ann"));
        assertThat(done(second.send("desk", text("bob", "hello"))).sequence()).isEqualTo(3);
        assertThat(refusal(second.remove("desk", "ann", "bob"))).isEqualTo(ErrorCode.NOT_ALLOWED);

        done(first.remove("desk", "bob", "ann"));
        assertThat(refusal(second.send("desk", text("bob", "still here")))).isEqualTo(ErrorCode.UNKNOWN_ROOM);
    }

    @Test
    void anIdCannotBeUsedForAnotherText() {
        done(first.send("floor", text("ann", "buy")));

        var other = new ChatMessage.Content("ann", ChatMessage.Kind.TEXT, "buy", "sell");
        assertThat(refusal(second.send("floor", other))).isEqualTo(ErrorCode.INVALID_FIELD);
    }

    @Test
    void roomsAreLimitedAndEmptyOrIdleOnesAreDeleted() {
        done(first.enter("ann"));
        for (int i = 0; i < 6; i++) {
            done(first.create("r" + i, "Desk", i < 5 ? "ann" : "bob"));
        }
        assertThatThrownBy(() -> first.create("more", "Desk", "ann")).hasMessageContaining("at most 5 rooms");
        assertThatThrownBy(() -> first.create("more", "Desk", "bob")).hasMessageContaining("The chat is limited to");

        done(first.remove("r5", "bob", "bob"));
        clean();
        clean();
        assertThat(cache.texts).containsOnlyKeys("@ann", "r0/1", "r1/1", "r2/1", "r3/1", "r4/1");

        nanos = Duration.ofDays(31).toNanos();
        clean();
        assertThat(cache.texts).isEmpty();
    }

    private static ChatMessage.Content text(String user, String text) {
        return new ChatMessage.Content(user, ChatMessage.Kind.TEXT, text, text);
    }

    private void clean() {
        first.clean();
        cache.run();
    }

    private <T> T done(Future<T> call) {
        cache.run();
        return call.await();
    }

    private ErrorCode refusal(Future<?> call) {
        cache.run();
        return ((Problem) call.cause()).code();
    }

    private static final class ShuffledCache implements SharedTexts {
        private final Map<String, String> texts = new HashMap<>();
        private final List<Runnable> steps = new ArrayList<>();
        private final Random random = new Random(1);
        private Listener listener = (key, text) -> {};

        void run() {
            while (!steps.isEmpty()) {
                steps.remove(random.nextInt(steps.size())).run();
            }
        }

        @Override
        public Future<Void> follow(Listener follower) {
            listener = follower;
            return Future.succeededFuture();
        }

        @Override
        public Future<Optional<String>> get(String key) {
            return later(() -> Optional.ofNullable(texts.get(key)));
        }

        @Override
        public Future<String> replace(String key, @Nullable String expected, String text) {
            return later(() -> {
                steps.add(() -> listener.changed(key, texts.get(key)));
                return texts.merge(key, text, (before, next) -> before.equals(expected) ? next : before);
            });
        }

        @Override
        public Future<Void> remove(String key) {
            texts.remove(key);
            steps.add(() -> listener.changed(key, null));
            return Future.succeededFuture();
        }

        private <T> Future<T> later(Supplier<T> call) {
            return Future.future(answer -> steps.add(() -> {
                T result = call.get();
                steps.add(() -> answer.complete(result));
            }));
        }
    }
}
