package dev.bourse.gateway.backoffice.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.platform.access.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegistrationsTest {
    private final Users users = new Users(false);

    @Test
    void aUserWhomAnIdentityServiceHasVerifiedDoesNotExpire() {
        User verified = register("verified", 1, 100);
        User forgotten = register("forgotten", 2, 100);
        register("recent", 3, 900);

        Registrations review = Registrations.review(users, account -> account == 1 ? Kyc.VERIFIED : Kyc.PENDING, 500);

        assertThat(review).isEqualTo(new Registrations(List.of(verified), List.of(forgotten)));
    }

    private User register(String name, int account, long millis) {
        User user = User.created(name, Role.TRADER, millis, "hash", true).withClaim(account, millis, name, List.of());
        users.put(user);
        return user;
    }
}
