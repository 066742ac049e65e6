package dev.bourse.admin.users;

import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.platform.config.Settings;
import java.time.Duration;

/**
 * The options of users, sessions and keys.
 *
 * @param sessions {@code gateway.access-lifetime}, {@code gateway.refresh-lifetime}
 * @param maxNonces {@code gateway.max-nonces}: nonces of signed requests to remember
 * @param passwords options of passwords
 * @param registration options of the registration
 * @param maxUsers {@code gateway.max-users}: without registered users that are not verified yet
 * @param firstPassword {@code gateway.operator-password}
 */
public record IdentityOptions(
        Sessions.Terms sessions,
        int maxNonces,
        PasswordOptions passwords,
        Registration registration,
        int maxUsers,
        FirstPassword firstPassword) {

    /** Sessions at a time, unless there can be more users. */
    private static final int SESSIONS = 100_000;

    /**
     * The options of passwords.
     *
     * @param cost {@code gateway.password-memory} in KiB, {@code gateway.password-passes}
     * @param attemptsPerSecond {@code gateway.attempts-per-minute}: passwords that an address may try, per second
     */
    public record PasswordOptions(Password.Cost cost, double attemptsPerSecond) {}

    /**
     * The options of the registration.
     *
     * @param open {@code gateway.registration}: whether people can register as traders
     * @param maxUnverified {@code gateway.max-unverified}: registered users that are not verified yet
     * @param maxUnverifiedOfAddress {@code gateway.max-unverified-of-address}: those that one address has registered
     * @param maxUnverifiedBytes {@code gateway.max-unverified-files}: the files of their documents together
     * @param unverifiedLifetime {@code gateway.unverified-lifetime}: time after which those users are deleted
     */
    public record Registration(
            boolean open,
            int maxUnverified,
            int maxUnverifiedOfAddress,
            long maxUnverifiedBytes,
            Duration unverifiedLifetime) {}

    /** Reads the options. */
    public static IdentityOptions from(Settings settings) {
        Password.Cost cost = new Password.Cost(
                settings.integer("gateway.password-memory", Password.Cost.DEFAULT.memoryKib(), 64, 1_048_576),
                settings.integer("gateway.password-passes", Password.Cost.DEFAULT.passes(), 1, 20));
        int maxUsers = settings.integer("gateway.max-users", 100_000, 1, 10_000_000);
        return new IdentityOptions(
                new Sessions.Terms(
                        settings.duration("gateway.access-lifetime", "5m", "1s", "1h"),
                        settings.duration("gateway.refresh-lifetime", "12h", "1m", "30d"),
                        Math.max(SESSIONS, maxUsers)),
                settings.integer("gateway.max-nonces", 1_000_000, 100, 100_000_000),
                new PasswordOptions(cost, settings.integer("gateway.attempts-per-minute", 60, 1, 1_000_000) / 60.0),
                registration(settings),
                maxUsers,
                FirstPassword.from(settings, cost));
    }

    private static Registration registration(Settings settings) {
        return new Registration(
                settings.flag("gateway.registration", true),
                settings.integer("gateway.max-unverified", 10_000, 1, 10_000_000),
                settings.integer("gateway.max-unverified-of-address", 100, 1, 10_000_000),
                1_000_000L * settings.integer("gateway.max-unverified-files", 10_000, 1, 10_000_000),
                settings.duration("gateway.unverified-lifetime", "30d", "1m", "3650d"));
    }
}
