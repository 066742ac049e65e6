package dev.bourse.gateway.backoffice.firms;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.gateway.call.FeatureContext;

/** Brokers: their accounts, their members, and the allocation of their trades. */
public final class FirmsFeature implements Feature {
    private final FeatureContext gateway;
    private final UsersFeature users;

    public FirmsFeature(FeatureContext gateway, UsersFeature users) {
        this.gateway = gateway;
        this.users = users;
    }

    @Override
    public void addTo(Calls calls) {
        new FirmCalls(gateway.exchange(), gateway.accounts()).addTo(calls);
        new MemberCalls(gateway.users(), users, gateway.accounts(), gateway.audit()).addTo(calls);
        new AllocationCalls(gateway.exchange(), gateway.accounts()).addTo(calls);
    }
}
