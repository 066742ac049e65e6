package dev.bourse.cli.inspect;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.EndedSessions;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.access.SigningKey;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.SessionSource.SignedStatement;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;

/** The only session of a restored exchange, which has no gateway. Its user may read everything. */
final class AuditorSession implements SessionSource {
    private static final String NAME = "restored";
    private static final Duration VALID = Duration.ofDays(365);

    private final SigningKey key;
    private final Clock clock;
    private final String token;

    private AuditorSession(SigningKey key, Clock clock) {
        this.key = key;
        this.clock = clock;
        long now = clock.millis() / 1_000;
        token = new AccessToken(NAME, Role.AUDITOR, true, NAME, NAME, now, now + VALID.toSeconds()).write(key);
    }

    /** Opens a session with a new random key. */
    static AuditorSession open(Clock clock) {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        return new AuditorSession(SigningKey.of(Secret.of(random), NAME), clock);
    }

    /** Returns the access token. */
    String token() {
        return token;
    }

    @Override
    public Future<SignedStatement> after(long number) {
        EndedSessions none = new EndedSessions(NAME, number, number, clock.millis(), List.of());
        return Future.succeededFuture(new SignedStatement(key.verifying().text(), none.write(key)));
    }
}
