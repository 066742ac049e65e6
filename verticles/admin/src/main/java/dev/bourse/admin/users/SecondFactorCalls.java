package dev.bourse.admin.users;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.SecondFactorCodes;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.List;

/**
 * Lets users enrol and remove their second factor, and renew its recovery codes. Calls that return a secret need the
 * password, so that a stolen token is not enough.
 */
final class SecondFactorCalls {
    private final Users users;
    private final UserChanges changes;
    private final SecondFactorCodes codes;
    private final SecondFactors factors;
    private final IdentityCalls identity;
    private final Clock clock;

    SecondFactorCalls(
            Users users,
            UserChanges changes,
            SecondFactorCodes codes,
            SecondFactors factors,
            IdentityCalls identity,
            Clock clock) {
        this.users = users;
        this.changes = changes;
        this.codes = codes;
        this.factors = factors;
        this.identity = identity;
        this.clock = clock;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.SECOND_FACTOR, request -> Future.succeededFuture(status(request)))
                .putIndependent(Call.ENROL_SECOND_FACTOR, this::enrol)
                .putIndependent(Call.CONFIRM_SECOND_FACTOR, this::confirm)
                .putIndependent(Call.REMOVE_SECOND_FACTOR, this::remove)
                .putIndependent(Call.RENEW_RECOVERY_CODES, this::renew);
    }

    private Reply status(Request request) {
        User user = own(request);
        boolean enrolled = user.credentials().secondFactor().isPresent();
        Api.SecondFactor status = new Api.SecondFactor().enrolled(enrolled).required(users.needsSecondFactor(user));
        return Reply.ok(enrolled ? status.recoveryCodesLeft(factors.factor(user).recoveryCodesLeft()) : status);
    }

    private Future<Reply> enrol(Request request) {
        return identity.checkPassword(request).map(user -> {
            SecondFactorCodes.Enrolment enrolment = codes.enrol(user, clock.millis());
            return Reply.ok(new Api.Enrolment()
                    .secret(enrolment.secret())
                    .uri(enrolment.uri())
                    .enrolmentToken(enrolment.token()));
        });
    }

    private Future<Reply> confirm(Request request) {
        var body = new Body.EnrolmentConfirmation(request.body());
        String name = request.principal().user();
        String token = body.enrolmentToken().text();
        String code = body.code().text();
        List<String> recoveryCodes = codes.recoveryCodes();
        return changes.change(
                        name,
                        newest -> newest.withSecondFactor(
                                codes.confirm(newest, token, code, recoveryCodes, clock.millis()),
                                body.keepKeys().flag()))
                .map(enrolled -> Reply.created(new Api.Enrolled(identity.begin(name)).recoveryCodes(recoveryCodes)));
    }

    private Future<Reply> remove(Request request) {
        User user = own(request);
        if (users.needsSecondFactor(user)) {
            throw Problem.of(
                    ErrorCode.CONFLICT,
                    "The " + user.role().wireName() + " role requires two-factor authentication."
                            + " To replace your authenticator, enrol the new one");
        }
        return changes.change(user.name(), User::withoutSecondFactor).map(removed -> status(request));
    }

    private Future<Reply> renew(Request request) {
        List<String> recoveryCodes = codes.recoveryCodes();
        return identity.checkPassword(request)
                .compose(user -> changes.change(
                        user.name(),
                        newest -> newest.withCodesUsed(
                                factors.factor(newest).withRecoveryCodes(codes.hashes(user.name(), recoveryCodes)))))
                .map(renewed -> Reply.created(document(recoveryCodes)));
    }

    private User own(Request request) {
        return users.user(request.principal().user()).orElseThrow();
    }

    private static Api.RecoveryCodes document(List<String> recoveryCodes) {
        return new Api.RecoveryCodes().recoveryCodes(recoveryCodes);
    }
}
