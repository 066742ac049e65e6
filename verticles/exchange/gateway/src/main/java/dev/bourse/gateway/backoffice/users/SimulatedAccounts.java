package dev.bourse.gateway.backoffice.users;

import dev.bourse.gateway.model.Account;
import io.vertx.core.Future;
import java.util.List;

/** The accounts of simulated traders in the gateway's process. Use it on the gateway's context. */
public interface SimulatedAccounts {
    /** The number of a program's verified account. The first call creates it with its user. Fails in a real market. */
    Future<Integer> open(String program);

    /** The accounts of all programs, also of those that ran only in earlier starts. */
    List<Account> all();
}
