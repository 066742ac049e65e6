package dev.bourse.web.chat;

import dev.bourse.platform.api.Api;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * An entry in the queue of a room.
 *
 * @param room the room after this message. Changes of members are messages too, so both have one order
 * @param sequence 1, 2, 3 and so on in each room
 * @param time microseconds since 1970
 */
record ChatMessage(Room room, long sequence, long time, Content content) {
    enum Kind {
        TEXT,
        ADDED,
        REMOVED
    }

    /**
     * What a user has sent.
     *
     * @param id chosen by the sender of a text, so that it can be sent again. Empty for other kinds
     * @param text the text, or the name of the member
     */
    record Content(String user, Kind kind, String id, String text) {}

    /** Reads the result of {@link #encode}. */
    static ChatMessage decode(String stored) {
        JsonObject json = new JsonObject(stored);
        List<String> members =
                json.getJsonArray("members").stream().map(String::valueOf).toList();
        Kind kind = Kind.valueOf(json.getString("kind").toUpperCase(Locale.ROOT));
        return new ChatMessage(
                new Room(json.getString("room"), json.getString("name"), members),
                json.getLong("sequence"),
                json.getLong("time"),
                new Content(json.getString("user"), kind, json.getString("id"), json.getString("text")));
    }

    String encode() {
        return toJson().json()
                .put("id", content.id())
                .put("room", room.id())
                .put("name", room.name())
                .put("members", new JsonArray(room.members()))
                .encode();
    }

    /** The document of the REST API. */
    Api.ChatMessage toJson() {
        return new Api.ChatMessage()
                .sequence(sequence)
                .time(time)
                .user(content.user())
                .kind(content.kind())
                .text(content.text());
    }
}
