package dev.bourse.dialect;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/** What a simulated market does in response to the clients of a dialect. The defaults describe a real market. */
public interface OnDemandMarket {
    /** Gets each listed symbol that a client names. Returns true if it sent commands whose outputs the client needs. */
    default boolean activate(String symbol) {
        return false;
    }

    /** Lists the plausible stock tickers among unknown symbols. Fails with a problem if the market is full. */
    default Future<Void> listStocks(List<String> symbols) {
        return Future.succeededFuture();
    }

    /** The wall-clock time for which a broker's cancel or replace stays pending. */
    default Duration routingDelay() {
        return Duration.ZERO;
    }
}
