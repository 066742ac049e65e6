package dev.bourse.gateway.backoffice.users;

import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.exchange.protocol.Kyc;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * The self-registered users who have now been verified or have expired. An identity service verifies an account at the
 * exchange, without a call of the gateway. So only the exchange knows which users must stay.
 *
 * @param verified users whose account was verified
 * @param expired users who were not verified in time
 */
record Registrations(List<User> verified, List<User> expired) {
    /**
     * Compares the registered users with the exchange.
     *
     * @param verification the state of an account by its number
     * @param deadlineMillis registrations before this time have expired
     */
    static Registrations review(Users users, IntFunction<Kyc> verification, long deadlineMillis) {
        Predicate<User> isVerified = user -> user.claim()
                .map(claim -> verification.apply(claim.account()))
                .filter(kyc -> kyc == Kyc.VERIFIED || kyc == Kyc.SUSPENDED)
                .isPresent();
        return new Registrations(
                users.registeredBefore(Long.MAX_VALUE).stream()
                        .filter(isVerified)
                        .toList(),
                users.registeredBefore(deadlineMillis).stream()
                        .filter(isVerified.negate())
                        .toList());
    }
}
