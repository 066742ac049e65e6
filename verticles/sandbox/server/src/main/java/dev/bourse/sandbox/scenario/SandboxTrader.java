package dev.bourse.sandbox.scenario;

import dev.bourse.platform.access.SigningKey;
import dev.bourse.sandbox.fault.FaultScript;
import java.math.BigDecimal;
import java.util.Map;

/**
 * A user of the sandbox with an account, and one key for all APIs.
 *
 * @param balances what the account begins with, by the symbol of the asset
 * @param faults the trader's faults after each start, reset and restore
 */
public record SandboxTrader(
        String name, int account, String key, String secret, Map<String, BigDecimal> balances, FaultScript faults) {

    /** The Ed25519 key in PEM that can sign in place of the secret, at an API that takes such signatures. */
    public String privateKey() {
        return SigningKey.pemOfApiSecret(secret);
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return name + " with account " + account;
    }
}
