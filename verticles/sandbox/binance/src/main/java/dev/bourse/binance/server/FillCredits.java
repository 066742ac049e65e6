package dev.bourse.binance.server;

import dev.bourse.dialect.AccountTrader;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds what the first fills of orders take off an account's count of unfilled orders. Not thread-safe. */
final class FillCredits {
    /** The numbers in Binance's examples. */
    private static final int OF_TAKER = 1;

    private static final int OF_MAKER = 5;

    private final Map<Integer, Long> creditedSequences = new HashMap<>();

    /** The credit for the fills since the last call. The first call for an account has none. */
    int collect(Account account, long sequence) {
        long before = creditedSequences.getOrDefault(account.id(), sequence);
        creditedSequences.put(account.id(), sequence);
        return AccountTrader.eventsAfter(account, before, AccountEvent.Executed.class)
                .collect(Collectors.groupingBy(fill -> fill.order().id()))
                .values()
                .stream()
                .filter(FillCredits::areAllFillsOfTheirOrder)
                .mapToInt(fills -> fills.getFirst().liquidity() == Liquidity.TAKER ? OF_TAKER : OF_MAKER)
                .sum();
    }

    private static boolean areAllFillsOfTheirOrder(List<AccountEvent.Executed> fills) {
        return fills.stream().mapToLong(AccountEvent.Executed::quantity).sum()
                >= fills.getFirst().order().filled();
    }
}
