package dev.bourse.web.chat;

import dev.bourse.platform.cluster.registry.SharedTexts;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.web.chat.ChatMessage.Content;
import dev.bourse.web.chat.ChatMessage.Kind;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Users and rooms in the cluster's cache. To add a message, a process replaces the next key of the room's queue. If
 * another process was faster, it decides again with that message. Used by the one thread on which the cache answers.
 */
final class Chat {
    private static final String USER = "@";
    private static final int MAX_USERS = 20_000;
    private static final int MAX_OWN_ROOMS = 5;
    private static final int ATTEMPTS = 32;
    private static final long IDLE_DAYS = 30;

    private final SharedTexts cache;
    private final Clock clock;
    private final int maxRooms;
    private final Map<String, RoomQueue> queues = new TreeMap<>();
    /** The day on which each user was last seen, by key. */
    private final Map<String, String> users = new HashMap<>();

    private long changes;

    Chat(SharedTexts cache, Clock clock, int maxRooms) {
        this.cache = cache;
        this.clock = clock;
        this.maxRooms = maxRooms;
        queues.put(Room.FLOOR.id(), new RoomQueue(Room.FLOOR.id()));
    }

    /** Loads users and rooms, and follows the changes of all processes. */
    Future<Void> start() {
        return cache.follow(this::changed);
    }

    /** Grows when a room changes. */
    long changes() {
        return changes;
    }

    /** Records that a user is in the chat, and so can be added to rooms. */
    Future<?> enter(String user) {
        String today = String.valueOf(day(clock.millis()));
        String seen = users.get(USER + user);
        return today.equals(seen) || (seen == null && users.size() >= MAX_USERS)
                ? Future.succeededFuture()
                : cache.replace(USER + user, seen, today);
    }

    List<RoomQueue> roomsOf(String user) {
        return queues.values().stream()
                .filter(queue -> queue.room().admits(user))
                .toList();
    }

    /** @param id an id that no room has had */
    Future<RoomQueue> create(String id, String name, String owner) {
        if (roomsOf(owner).stream()
                        .filter(queue -> queue.room().isOwnedBy(owner))
                        .count()
                >= MAX_OWN_ROOMS) {
            throw Problem.of(
                    ErrorCode.CHAT_LIMIT, "A user can own at most " + MAX_OWN_ROOMS + " rooms. Leave one first");
        }
        if (queues.size() > maxRooms) {
            throw Problem.of(ErrorCode.CHAT_LIMIT, "The chat is limited to " + maxRooms + " rooms");
        }
        Room room = new Room(id, name, List.of(owner));
        return append(id, queue -> next(queue, room, new Content(owner, Kind.ADDED, "", owner)), ATTEMPTS);
    }

    Future<List<ChatMessage>> read(String id, String user, long after) {
        return catchUp(id).map(queue -> {
            queue.roomFor(user);
            return queue.after(after);
        });
    }

    /** Adds a text once, however often and at whichever process it is sent. */
    Future<ChatMessage> send(String id, Content text) {
        Function<RoomQueue, Optional<ChatMessage>> decide = queue -> {
            Room room = queue.roomFor(text.user());
            return queue.earlier(text).isPresent() ? Optional.empty() : next(queue, room, text);
        };
        return append(id, decide, ATTEMPTS).map(queue -> queue.earlier(text).orElseThrow());
    }

    Future<RoomQueue> add(String id, String member, String caller) {
        return cache.get(USER + member).compose(seen -> {
            if (seen.isEmpty()) {
                throw Problem.of(ErrorCode.UNKNOWN_USER, "No verified user named " + member + " has opened the chat")
                        .field("user");
            }
            return change(id, new Content(caller, Kind.ADDED, "", member), room -> room.with(member, caller));
        });
    }

    Future<RoomQueue> remove(String id, String member, String caller) {
        return change(id, new Content(caller, Kind.REMOVED, "", member), room -> room.without(member, caller));
    }

    /** Deletes rooms without members, and idle rooms and users. What fails is tried again by the next call. */
    void clean() {
        long oldest = day(clock.millis()) - IDLE_DAYS;
        Map.copyOf(users).forEach((key, seen) -> {
            if (Long.parseLong(seen) < oldest) {
                cache.remove(key);
            }
        });
        for (RoomQueue queue : List.copyOf(queues.values())) {
            boolean idle = queue.newest()
                    .filter(last -> day(last.time() / 1_000) < oldest)
                    .isPresent();
            if (!queue.room().equals(Room.FLOOR)
                    && (idle || queue.room().members().isEmpty())) {
                // The newest message is deleted last, by a later call, because the older ones still list former
                // members.
                List<String> keys = queue.keys();
                keys.subList(0, Math.max(1, keys.size() - 1)).forEach(cache::remove);
            }
        }
    }

    private Future<RoomQueue> change(String id, Content content, UnaryOperator<Room> change) {
        Function<RoomQueue, Optional<ChatMessage>> decide = queue -> {
            Room after = change.apply(queue.roomFor(content.user()));
            return after.equals(queue.room()) ? Optional.empty() : next(queue, after, content);
        };
        return append(id, decide, ATTEMPTS);
    }

    private Optional<ChatMessage> next(RoomQueue queue, Room room, Content content) {
        return Optional.of(new ChatMessage(room, queue.sequence() + 1, clock.millis() * 1_000, content));
    }

    /** @param decide returns the next message of a complete queue, or nothing if the queue needs none */
    private Future<RoomQueue> append(String id, Function<RoomQueue, Optional<ChatMessage>> decide, int attempts) {
        if (attempts == 0) {
            throw Problem.of(ErrorCode.OVERLOADED, "The room is busy. Send the message again")
                    .retryAfter(1);
        }
        return catchUp(id)
                .compose(queue -> decide.apply(queue)
                        .map(message -> store(queue.key(message.sequence()), message))
                        .orElse(Future.succeededFuture(true)))
                .compose(stored -> stored ? Future.succeededFuture(queue(id)) : append(id, decide, attempts - 1));
    }

    /** Replaces the older message at a key. The result is false if another message has taken the number. */
    private Future<Boolean> store(String key, ChatMessage message) {
        String text = message.encode();
        return cache.get(key)
                .map(found -> found.filter(other -> ChatMessage.decode(other).sequence() < message.sequence()))
                .compose(older -> cache.replace(key, older.orElse(null), text))
                .map(stored -> {
                    changed(key, stored);
                    return stored.equals(text);
                });
    }

    /** Reads the messages whose events have not arrived yet, so that all processes give the same answers. */
    private Future<RoomQueue> catchUp(String id) {
        long before = queue(id).sequence();
        List<Future<Optional<String>>> reads = queue(id).unknownKeys().stream()
                .map(key -> cache.get(key).onSuccess(found -> found.ifPresent(text -> changed(key, text))))
                .toList();
        return Future.all(reads)
                .compose(read -> queue(id).sequence() == before ? Future.succeededFuture(queue(id)) : catchUp(id));
    }

    private void changed(String key, @Nullable String text) {
        if (key.startsWith(USER)) {
            users.compute(key, (same, before) -> text);
            return;
        }
        String id = RoomQueue.roomOf(key);
        RoomQueue queue = queues.computeIfAbsent(id, RoomQueue::new);
        long before = queue.sequence();
        if (text == null) {
            queue.remove(key);
        } else {
            queue.add(ChatMessage.decode(text));
        }
        changes += queue.sequence() == before ? 0 : 1;
        if (queue.sequence() == 0 && !id.equals(Room.FLOOR.id())) {
            queues.remove(id);
        }
    }

    private RoomQueue queue(String id) {
        return queues.getOrDefault(id, new RoomQueue(id));
    }

    private static long day(long millis) {
        return Duration.ofMillis(millis).toDays();
    }
}
