package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;

import dev.bourse.admin.identity.Totp;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import org.bouncycastle.util.encoders.Base32;

/** The authenticator app and the recovery codes of a user, with the session that the enrolment has begun. */
final class Authenticator {
    final String token;
    final String secret;
    private final TestGateway gateway;
    private final Deque<String> recoveryCodes = new ArrayDeque<>();

    /** Enrols a second factor for the user of a session, which ends. */
    Authenticator(TestGateway gateway, String session, String password) {
        this.gateway = gateway;
        JsonObject begun = expect(
                        200,
                        gateway.call("POST", "/v1/user/secondFactor", session, JsonObject.of("password", password)))
                .json();
        secret = begun.getString("secret");
        JsonObject first = JsonObject.of("enrolmentToken", begun.getString("enrolmentToken"), "code", code(secret, 0));
        JsonObject enrolled = expect(201, gateway.call("PUT", "/v1/user/secondFactor", session, first))
                .json();
        token = enrolled.getString("accessToken");
        enrolled.getJsonArray("recoveryCodes").forEach(code -> recoveryCodes.add((String) code));
    }

    /** Moves the gateway's clock to the next code, and returns it. */
    String next() {
        gateway.nowNanos.addAndGet(Totp.STEP_MILLIS * 1_000_000);
        return code(secret, 0);
    }

    /** Six digits that are wrong now. */
    String wrong() {
        String valid = code(secret, -1) + " " + code(secret, 0) + " " + code(secret, 1);
        int guess = 100_000;
        while (valid.contains(String.valueOf(guess))) {
            guess++;
        }
        return String.valueOf(guess);
    }

    /** One of the ten recovery codes that was not taken yet. It leaves the clock alone. */
    String recoveryCode() {
        return recoveryCodes.removeFirst();
    }

    /** The code of any secret, some steps from the gateway's time. */
    String code(String base32, int steps) {
        return Totp.code(Base32.decode(base32), Totp.step(gateway.clock.millis()) + steps);
    }
}
