package dev.bourse.admin.users;

import dev.bourse.admin.identity.Users;

/** The users of programs that run in the gateway's process. Nobody can register their names, or sign in as them. */
public final class InternalUsers {
    private InternalUsers() {}

    /** Returns true if the user belongs to a program in this process. */
    public static boolean isInternal(String user) {
        return user.startsWith(Users.INTERNAL_PREFIX);
    }
}
