package dev.bourse.web.chat;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * This process's copy of the queue of a room. The queue is a ring of {@link #KEPT} keys in the cache. Messages may
 * arrive here in any order and several times.
 */
final class RoomQueue {
    /** Number of messages that a room keeps. */
    static final int KEPT = 200;

    private final String id;
    private final NavigableMap<Long, ChatMessage> messages = new TreeMap<>();

    RoomQueue(String id) {
        this.id = id;
    }

    static String roomOf(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    String key(long sequence) {
        return id + '/' + sequence % KEPT;
    }

    List<String> keys() {
        return messages.keySet().stream().map(this::key).toList();
    }

    void add(ChatMessage message) {
        messages.put(message.sequence(), message);
        messages.headMap(sequence() - KEPT, true).clear();
    }

    void remove(String key) {
        messages.keySet().removeIf(sequence -> key(sequence).equals(key));
    }

    /** The number of the newest message, 0 without one. */
    long sequence() {
        return messages.isEmpty() ? 0 : messages.lastKey();
    }

    Optional<ChatMessage> newest() {
        return Optional.ofNullable(messages.get(sequence()));
    }

    Room room() {
        return newest().map(ChatMessage::room)
                .orElseGet(() -> id.equals(Room.FLOOR.id()) ? Room.FLOOR : new Room(id, "", List.of()));
    }

    /** Returns the room to one of its members. To others it looks like a room that does not exist. */
    Room roomFor(String user) {
        Room room = room();
        if (!room.admits(user)) {
            throw Problem.of(ErrorCode.UNKNOWN_ROOM).field("room");
        }
        return room;
    }

    /** The keys that may have messages which this copy lacks: those of its gaps, and that of the next message. */
    List<String> unknownKeys() {
        return LongStream.rangeClosed(Math.max(1, sequence() - KEPT + 1), sequence() + 1)
                .filter(sequence -> !messages.containsKey(sequence))
                .mapToObj(this::key)
                .toList();
    }

    List<ChatMessage> after(long sequence) {
        return List.copyOf(messages.tailMap(sequence, false).values());
    }

    /** The message that the same user has sent with the same id. */
    Optional<ChatMessage> earlier(ChatMessage.Content text) {
        Optional<ChatMessage> earlier = messages.values().stream()
                .filter(message -> message.content().id().equals(text.id()))
                .filter(message -> message.content().user().equals(text.user()))
                .findAny();
        if (earlier.isPresent() && !earlier.get().content().equals(text)) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "id must be unique, but '" + text.id() + "' belongs to another message")
                    .field("id");
        }
        return earlier;
    }
}
