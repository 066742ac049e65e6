package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.Account;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The blotters of the accounts that have used this API. Each keeps no more than the gateway stores of its account, so
 * the gateway's bounds hold for them too. Runs on the venue's context.
 */
final class Blotters {
    private final TradingVenue venue;
    private final MarketHours hours;
    private final Map<Integer, Blotter> byAccount = new HashMap<>();

    Blotters(TradingVenue venue, MarketHours hours) {
        this.venue = venue;
        this.hours = hours;
        venue.everySecond(() -> List.copyOf(byAccount.values())
                .forEach(blotter -> of(blotter.account).update()));
    }

    /** A restore replaces the account, and then its blotter begins again. */
    Blotter of(Account account) {
        Blotter known = byAccount.get(account.id());
        if (known != null && known.account.equals(account) && !known.hasFallenBehind()) {
            return known;
        }
        Blotter fresh = new Blotter(venue, hours, account);
        byAccount.put(account.id(), fresh);
        if (known != null) {
            List.copyOf(known.listeners()).forEach(Blotter.Listener::interrupt);
        }
        return fresh;
    }

    /** See {@link AlpacaOrders#costInTransit}. */
    BigDecimal costInTransit(Account account) {
        Blotter known = byAccount.get(account.id());
        return known == null ? BigDecimal.ZERO : known.orders.costInTransit();
    }

    /** The action of a query, which needs the right to read the account. */
    Action reading(AlpacaRequest request, Function<Blotter, Future<?>> query) {
        return () -> request.trader().read(this::of).compose(blotter -> blotter.inTurn(() -> query.apply(blotter)));
    }

    /** The action of a request that changes orders, which needs the right to an operation. */
    Action trading(AlpacaRequest request, AccountTrader.Operation operation, Function<Blotter, Future<?>> command) {
        return () -> request.trader()
                .currentFor(operation)
                .map(this::of)
                .compose(blotter -> blotter.inTurn(() -> command.apply(blotter)));
    }
}
