package dev.bourse.platform.http;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.EndedSessions;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.access.SigningKey;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Creates and ends sessions like a gateway, for tests of services that read its access tokens. */
public final class TestSessions implements SessionSource {
    private static final long LIFE_SECONDS = 300;

    private final SigningKey key = SigningKey.of(Secret.of(new byte[32]), "test");
    private final List<String> ended = new CopyOnWriteArrayList<>();
    private final Clock clock;
    private final List<String> reads = new CopyOnWriteArrayList<>();
    private volatile boolean silent;
    private volatile boolean recording = true;

    public TestSessions(Clock clock) {
        this.clock = clock;
    }

    /** A gateway whose time of day stands still, so that no stall of the machine makes its list too old. */
    public static TestSessions standingStill() {
        long now = Clock.SYSTEM.nanos();
        return new TestSessions(new Clock() {
            @Override
            public long nanos() {
                return now;
            }

            @Override
            public long monotonicNanos() {
                return Clock.SYSTEM.monotonicNanos();
            }
        });
    }

    /** The node with the clock of this gateway, for the service that reads its tokens. */
    public Node withClock(Node node) {
        return new Node(
                node.name(),
                node.vertx(),
                node.member(),
                node.ownership(),
                node.logs(),
                node.maps(),
                node.instruments(),
                node.telemetry(),
                clock);
    }

    /** A valid token of a session. */
    public String token(Role role, String session) {
        return token("someone", role, session);
    }

    /** A valid token of a user. */
    public String token(String user, Role role, String session) {
        long now = clock.millis() / 1_000;
        return new AccessToken(user, role, true, session, "test", now, now + LIFE_SECONDS).write(key);
    }

    /** A valid token of a trader who is not verified. */
    public String unverified(String user) {
        long now = clock.millis() / 1_000;
        return new AccessToken(user, Role.TRADER, false, user, "test", now, now + LIFE_SECONDS).write(key);
    }

    /** A token that expired a second ago. */
    public String expired(Role role) {
        long now = clock.millis() / 1_000;
        return new AccessToken("someone", role, true, "old", "test", now - LIFE_SECONDS, now - 1).write(key);
    }

    /** A token that was signed with another key. */
    public String forged(Role role) {
        long now = clock.millis() / 1_000;
        return new AccessToken("someone", role, true, "forged", "test", now, now + LIFE_SECONDS)
                .write(SigningKey.of(Secret.of(new byte[32]), "another"));
    }

    /** This gateway for a service in the same process. It notes the reads that the service reports. */
    public LocalGateway local(Supplier<Optional<Origin>> origin) {
        return new LocalGateway(this, origin, vertx -> (authorization, client, read) -> {
            if (!recording) {
                return Future.failedFuture(Problem.of(ErrorCode.AUDIT_UNAVAILABLE));
            }
            reads.add(client + " " + read);
            return Future.succeededFuture();
        });
    }

    /** The address and the document of each read that was reported. */
    public List<String> reads() {
        return List.copyOf(reads);
    }

    /** Refuses to record reads, or resumes. */
    public void recording(boolean now) {
        recording = now;
    }

    /** Ends a session. */
    public void end(String session) {
        ended.add(session);
    }

    /** Stops to answer requests for ended sessions, or resumes. */
    public void silent(boolean now) {
        silent = now;
    }

    @Override
    public Future<SignedStatement> after(long number) {
        if (silent) {
            return Future.failedFuture("connection refused");
        }
        List<String> all = List.copyOf(ended);
        String statement = new EndedSessions(
                        "test",
                        number,
                        all.size(),
                        clock.millis(),
                        all.subList((int) Math.min(number, all.size()), all.size()))
                .write(key);
        return Future.succeededFuture(new SignedStatement(key.verifying().text(), statement));
    }
}
