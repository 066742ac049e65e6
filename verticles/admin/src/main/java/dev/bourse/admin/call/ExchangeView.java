package dev.bourse.admin.call;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.market.bar.Split;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What users, alerts and the audit log need from an exchange. The defaults are for a signal service, which has none.
 */
public interface ExchangeView {
    /** No exchange. */
    ExchangeView NONE = new ExchangeView() {};

    /**
     * A listed instrument.
     *
     * @param symbol the current symbol
     * @param price the last price or else the reference price, as a decimal
     */
    record Listing(String symbol, boolean isDelisted, String price) {}

    /** Completes once the exchange has accepted the user database. */
    default Future<Void> declared() {
        return Future.succeededFuture();
    }

    /** Throws a {@link Problem} while the read model is catching up. */
    default void requireCurrent() {}

    /** Completes when the read model has the changes made through this process. */
    default Future<Void> caughtUp() {
        return Future.succeededFuture();
    }

    /** Completes when the read model has the changes made through all processes. */
    default Future<Void> synchronise() {
        return Future.succeededFuture();
    }

    /** The exchange's value that a request changes, for the audit log. */
    default Optional<JsonObject> changedValue(Call call, Request request) {
        return Optional.empty();
    }

    /** Validates the trading limits of a new API key. */
    default KeyLimits keyLimits(Field limits) {
        throw limits.invalid("omitted, because trading.enabled is false");
    }

    /** Finds an instrument by its current or a former symbol. */
    default Optional<Listing> listing(String symbol) {
        return Optional.empty();
    }

    /** A snapshot of the applied splits by symbol, with times in microseconds. */
    default Function<String, List<Split>> splits() {
        return symbol -> List.of();
    }

    /** How many numbers to skip, at {@code step} for each restore of the journal. */
    default long restoreOffset(long step) {
        return 0;
    }
}
