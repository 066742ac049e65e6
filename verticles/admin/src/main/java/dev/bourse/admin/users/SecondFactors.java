package dev.bourse.admin.users;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.call.SecondFactorCheck;
import dev.bourse.admin.identity.SecondFactor;
import dev.bourse.admin.identity.SecondFactorCodes;
import dev.bourse.admin.identity.SecondFactorCodes.Attempt;
import dev.bourse.admin.identity.SecondFactorCodes.Verdict;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides who needs a code, and uses it up. Each attempt is stored as the next version of its user before it is
 * answered. Only one of two such versions can be stored, so a code works once and each guess counts, at all gateways
 * together. Runs on the gateway's context.
 */
final class SecondFactors implements SecondFactorCheck {
    private static final Set<Call> BEFORE_ENROLMENT =
            EnumSet.of(Call.SECOND_FACTOR, Call.ENROL_SECOND_FACTOR, Call.CONFIRM_SECOND_FACTOR, Call.LOG_OUT);

    /** These calls ask for the password, which is all that a user without a second factor can show. */
    private static final Set<Call> WITH_PASSWORD = EnumSet.of(Call.ENROL_SECOND_FACTOR, Call.CHANGE_PASSWORD);

    /** The exchange makes a transfer once for each reference, so the same request may come again with its code. */
    private static final Set<Call> REPEATABLE = EnumSet.of(Call.WITHDRAW, Call.WITHDRAW_FEES);

    private final Users users;
    private final UserChanges changes;
    private final SecondFactorCodes codes;
    private final Clock clock;
    /** The factors of users who have tried to sign in while the database did not answer. */
    private final Map<String, SecondFactor> unstored = new HashMap<>();

    private boolean storing;

    SecondFactors(Users users, UserChanges changes, SecondFactorCodes codes, Clock clock) {
        this.users = users;
        this.changes = changes;
        this.codes = codes;
        this.clock = clock;
    }

    @Override
    public void requireEnrolled(Call call, Principal principal) {
        if (principal.role() != Role.TRADER && !call.allows(Role.PUBLIC) && !BEFORE_ENROLMENT.contains(call)) {
            users.user(principal.user()).ifPresent(users::requireEnrolled);
        }
    }

    @Override
    public Future<Void> useCode(Call call, Request request) {
        if (call == Call.LOG_IN) {
            // The login handler checks the code after the password, so that an attacker without the password cannot
            // guess codes.
            return Future.succeededFuture();
        }
        if (InternalUsers.isInternal(request.principal().user())) {
            return Future.succeededFuture();
        }
        User user = users.user(request.principal().user()).orElseThrow();
        if (user.credentials().secondFactor().isPresent()) {
            String whole = REPEATABLE.contains(call) ? text(call, request) : "";
            return use(
                    user.name(), new Attempt(request.code(), request.principal().credential(), whole));
        }
        if (users.requiresSecondFactors() && !WITH_PASSWORD.contains(call)) {
            throw Problem.of(
                    ErrorCode.SECOND_FACTOR_REQUIRED,
                    call.operation() + " requires two-factor authentication."
                            + " Set it up in the web UI or at /v1/user/secondFactor");
        }
        return withoutFactor(request.code());
    }

    /**
     * Uses the code of a sign-in whose password was right. Operators must be able to halt the market without the
     * database, so this gateway then decides alone and stores the result later.
     *
     * @param known whether the user has signed in from the address before. Such sign-ins have their own guesses
     */
    Future<Void> signIn(String name, String code, boolean known) {
        if (users.user(name).flatMap(user -> user.credentials().secondFactor()).isEmpty()) {
            return withoutFactor(code);
        }
        Attempt attempt = new Attempt(code, known ? "known address" : "other address", "");
        return use(name, attempt).recover(failure -> {
            if (!(failure instanceof Problem problem && problem.code() == ErrorCode.DATABASE_UNAVAILABLE)) {
                return Future.failedFuture(failure);
            }
            Verdict verdict = codes.check(name, factor(users.user(name).orElseThrow()), attempt, clock.millis());
            unstored.put(name, verdict.next());
            return answer(verdict.right());
        });
    }

    /** Stores the attempts that this gateway has decided alone, if the database answers again. */
    void storeUnstored() {
        if (storing || unstored.isEmpty()) {
            return;
        }
        unstored.keySet()
                .removeIf(name -> users.user(name)
                        .flatMap(user -> user.credentials().secondFactor())
                        .isEmpty());
        storing = true;
        Future.join(Map.copyOf(unstored).entrySet().stream()
                        .map(each -> changes.change(each.getKey(), user -> user.withCodesUsed(factor(user)))
                                .onSuccess(stored -> unstored.remove(each.getKey(), each.getValue())))
                        .toList())
                .onComplete(tried -> storing = false);
    }

    /** The factor of a user, with the attempts that are not stored yet. */
    SecondFactor factor(User user) {
        SecondFactor stored = user.credentials()
                .secondFactor()
                .orElseThrow(() -> Problem.of(
                        ErrorCode.NO_SECOND_FACTOR, user.name() + " has not set up two-factor authentication"));
        SecondFactor local = unstored.get(user.name());
        return local == null ? stored : stored.merge(local);
    }

    private Future<Void> use(String name, Attempt attempt) {
        AtomicBoolean right = new AtomicBoolean();
        return changes.change(name, newest -> {
                    Verdict verdict = codes.check(name, factor(newest), attempt, clock.millis());
                    right.set(verdict.right());
                    return newest.withCodesUsed(verdict.next());
                })
                .compose(stored -> answer(right.get()));
    }

    private static Future<Void> answer(boolean right) {
        return right ? Future.succeededFuture() : Future.failedFuture(SecondFactorCodes.wrong());
    }

    private static Future<Void> withoutFactor(String code) {
        return code.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture(Problem.of(
                                ErrorCode.NO_SECOND_FACTOR,
                                "You have not set up two-factor authentication, so omit the code")
                        .field(SecondFactorCodes.HEADER));
    }

    private static String text(Call call, Request request) {
        return Json.encode(List.of(
                call.operation(),
                new TreeMap<>(request.parameters().asMap()),
                new TreeMap<>(request.body().asMap())));
    }
}
