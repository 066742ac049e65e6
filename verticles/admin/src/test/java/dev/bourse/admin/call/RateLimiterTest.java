package dev.bourse.admin.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How many messages above the rate limit a user may send. */
class RateLimiterTest {
    @AutoClose
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();

    private long nanos;
    private final RateLimiter rates =
            new RateLimiter(() -> nanos, new RateLimiter.Limits(10, 10), new Users(false), telemetry);

    @Test
    void allKeysOfAUserShareOneBurstAndAnotherUserHasItsOwn() {
        assertThat(tolerated("eve", "key:1")).isEqualTo(5_000);

        assertThat(tolerated("eve", "key:2")).isZero();
        assertThat(tolerated("ann", "key:3")).isEqualTo(5_000);
    }

    @Test
    void afterItsBurstAUserMayExceedTheLimitByFiftyASecond() {
        tolerated("eve", "key:1");

        nanos += TimeUnit.SECONDS.toNanos(2);

        assertThat(tolerated("eve", "key:1")).isEqualTo(100);
    }

    private long tolerated(String user, String key) {
        return Stream.generate(() -> new Principal(user, Role.TRADER, key, Set.of()))
                .limit(10_000)
                .takeWhile(rates::toleratesExcess)
                .count();
    }
}
