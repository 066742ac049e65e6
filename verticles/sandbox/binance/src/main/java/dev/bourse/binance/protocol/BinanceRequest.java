package dev.bourse.binance.protocol;

import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.Future;

/** A request whose caller is known, whether it came over REST or the WebSocket API. */
public record BinanceRequest(Caller caller, BinanceParameters parameters) {
    /** Reads the parameters of an operation. It changes nothing, so that the request can still be refused. */
    @FunctionalInterface
    public interface Reader {
        /** Returns what the request asks for, or throws its error. */
        Action read(BinanceOperation operation, BinanceRequest request);
    }

    /** What a valid request does. */
    @FunctionalInterface
    public interface Action {
        /** Returns the result as a JSON value. */
        Future<?> run();

        static Action answering(Object result) {
            return () -> Future.succeededFuture(result);
        }
    }

    public AccountTrader trader() {
        return caller.trader();
    }

    /** The instrument that the parameter {@code symbol} names. */
    public ListedInstrument instrument(TradingVenue venue) {
        return venue.instrument(parameters.text("symbol"));
    }
}
