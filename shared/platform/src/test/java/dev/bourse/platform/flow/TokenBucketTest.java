package dev.bourse.platform.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void reservationsBeyondTheBurstWaitOneAfterAnother() {
        TokenBucket bucket = new TokenBucket(1, 2, 0);

        assertThat(LongStream.generate(() -> bucket.reserve(0)).limit(4)).containsExactly(0L, 0L, SECOND, 2 * SECOND);
        assertThat(bucket.reserve(3 * SECOND)).isZero();
    }

    @Test
    void theNextLineOfAThrottledLogCountsThoseThatWereSkipped() {
        LogThrottle throttle = new LogThrottle(1, Duration.ofMinutes(1), 0);

        assertThat(throttle.admit(0)).hasValue(0);
        assertThat(throttle.admit(0)).isEmpty();
        assertThat(throttle.admit(0)).isEmpty();
        assertThat(throttle.admit(60 * SECOND)).hasValue(2);
        assertThat(throttle.admit(120 * SECOND)).hasValue(0);
    }
}
