package dev.bourse.gateway.backoffice.users;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Account;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Demo accounts, and the expiry of registrations. A signal service has no KYC, so its users never expire. */
public final class TradersFeature implements Feature {
    private static final long CLEANUP_INTERVAL_MILLIS = 60_000;

    private final FeatureContext gateway;
    private final UsersFeature users;
    private final Duration unverifiedLifetime;
    private @Nullable DemoCalls demo;

    public TradersFeature(FeatureContext gateway, UsersFeature users, Duration unverifiedLifetime) {
        this.gateway = gateway;
        this.users = users;
        this.unverifiedLifetime = unverifiedLifetime;
    }

    @Override
    public void addTo(Calls calls) {
        demo = new DemoCalls(gateway, calls, users);
        demo.addTo();
        gateway.vertx().setPeriodic(CLEANUP_INTERVAL_MILLIS, timer -> deleteUnverified());
    }

    /** The accounts of simulated traders, once the calls are added. */
    public SimulatedAccounts simulatedAccounts() {
        return Objects.requireNonNull(demo);
    }

    /** Deletes registered users that were not verified in time, so that others can register. */
    private void deleteUnverified() {
        if (gateway.users().registered() == 0 || !gateway.exchange().isCurrent()) {
            return;
        }
        gateway.exchange().caughtUp().onSuccess(caughtUp -> {
            Registrations review = Registrations.review(
                    gateway.users(),
                    account -> gateway.exchange()
                            .model()
                            .account(account)
                            .map(Account::kyc)
                            .orElse(Kyc.PENDING),
                    gateway.clock().millis() - unverifiedLifetime.toMillis());
            review.verified().forEach(user -> users.changes().change(user.name(), User::permanent));
            review.expired().forEach(user -> users.changes().remove(user).onSuccess(removed -> closeAccount(user)));
        });
    }

    /** This frees the exchange's capacity for another account. An account that is not empty is kept. */
    private void closeAccount(User user) {
        user.claim()
                .ifPresent(claim ->
                        gateway.exchange().submit(gateway.exchange().commands().close(claim.account())));
    }
}
