package dev.bourse.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.SessionSource.SignedStatement;
import dev.bourse.platform.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The session of a restored exchange. */
class AuditorSessionTest {
    @Test
    @DisplayName("Services accept the token of their own process as an auditor's, and no token of another one")
    void acceptsOneToken() {
        AuditorSession session = AuditorSession.open(Clock.SYSTEM);
        SessionReader reader = new SessionReader(Optional.empty());
        long now = Clock.SYSTEM.millis();
        SignedStatement statement = session.after(0).result();
        reader.update(statement.key(), statement.statement(), now);

        assertThat(reader.token(session.token(), now))
                .isInstanceOfSatisfying(
                        SessionReader.Live.class,
                        live -> assertThat(live.token())
                                .extracting(AccessToken::role)
                                .isEqualTo(Role.AUDITOR));
        assertThat(reader.token(AuditorSession.open(Clock.SYSTEM).token(), now))
                .isEqualTo(new SessionReader.Unauthenticated());
    }
}
