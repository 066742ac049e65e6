package dev.bourse.web.chat;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * A room and the rules of its membership.
 *
 * @param members in the order in which they were added. The first one owns the room
 */
record Room(String id, String name, List<String> members) {
    /** The room of all users. It always exists and has no list of members. */
    static final Room FLOOR = new Room("floor", "Floor", List.of());

    static final int MAX_MEMBERS = 32;

    boolean admits(String user) {
        return equals(FLOOR) || members.contains(user);
    }

    boolean isOwnedBy(String user) {
        return members.indexOf(user) == 0;
    }

    /** The room after the owner has added a user. */
    Room with(String user, String caller) {
        requireOwner(caller);
        if (members.contains(user)) {
            return this;
        }
        if (members.size() == MAX_MEMBERS) {
            throw Problem.of(ErrorCode.CHAT_LIMIT, "A room can have at most " + MAX_MEMBERS + " members");
        }
        return new Room(
                id, name, Stream.concat(members.stream(), Stream.of(user)).toList());
    }

    /** The room after a user has left, or the owner has removed the user. */
    Room without(String user, String caller) {
        if (!user.equals(caller)) {
            requireOwner(caller);
        }
        return new Room(
                id,
                name,
                members.stream().filter(member -> !member.equals(user)).toList());
    }

    private void requireOwner(String caller) {
        if (!isOwnedBy(caller)) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only the room's owner can add or remove other members");
        }
    }
}
