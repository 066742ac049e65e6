package dev.bourse.reporting.live;

import dev.bourse.exchange.account.Accounts;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.agrona.collections.Int2ObjectHashMap;

/** Values all accounts in one quote asset and finds those with the highest risk. Used by one thread. */
final class RiskRanking {
    private static final BigInteger WHOLE_BPS = BigInteger.valueOf(10_000);
    private static final BigInteger ROUND_UP = BigInteger.valueOf(9_999);

    /** Lowest risk first, because the lowest one is dropped when the ranking is full. */
    private static final Comparator<RiskRow> LOWEST_FIRST =
            Comparator.comparing(RiskRow::risk).thenComparing(RiskRow::account, Comparator.reverseOrder());

    private final List<Traded> traded = new ArrayList<>();
    private final ReplicaAsset quote;

    /**
     * An instrument that trades for the quote asset.
     *
     * @param valuesBase whether its price values the holdings of its base asset. This is true for the first instrument
     *     of each base asset.
     */
    private record Traded(ReplicaInstrument instrument, BigInteger shockBps, boolean valuesBase) {}

    RiskRanking(Collection<ReplicaInstrument> instruments, ReplicaAsset quote, long nowMicros) {
        this.quote = quote;
        Set<Integer> valued = new HashSet<>();
        for (ReplicaInstrument instrument : instruments) {
            if (instrument.quote.id() == quote.id()) {
                BigInteger shock = BigInteger.valueOf(instrument.shockBps(nowMicros));
                traded.add(new Traded(instrument, shock, valued.add(instrument.base.id())));
            }
        }
    }

    List<RiskRow> top(Int2ObjectHashMap<AccountPosition> accounts, int limit) {
        PriorityQueue<RiskRow> top = new PriorityQueue<>(LOWEST_FIRST);
        accounts.forEachInt((id, account) -> {
            if (id != Accounts.EXCHANGE) {
                top.add(row(id, account));
                if (top.size() > limit) {
                    top.remove();
                }
            }
        });
        List<RiskRow> rows = new ArrayList<>(top);
        rows.sort(Collections.reverseOrder(LOWEST_FIRST));
        return rows;
    }

    private RiskRow row(int id, AccountPosition account) {
        BigInteger risk = BigInteger.ZERO;
        BigInteger exposure = BigInteger.ZERO;
        BigInteger holdings = BigInteger.ZERO;
        BigInteger openBuys = BigInteger.ZERO;
        for (Traded each : traded) {
            ReplicaInstrument instrument = each.instrument();
            long owned = each.valuesBase() ? account.owns(instrument.base.id()) : 0;
            long lots = account.openBuyLots(instrument.id);
            if (owned != 0 || lots != 0) {
                BigInteger held = instrument.worth(owned);
                BigInteger openBuy = instrument.worth(Math.multiplyExact(lots, instrument.lotBaseUnits()));
                holdings = holdings.add(held);
                openBuys = openBuys.add(openBuy);
                // The open buys of a short position first reduce it.
                BigInteger exposed = held.abs().max(held.add(openBuy));
                exposure = exposure.add(exposed);
                risk = risk.add(exposed.multiply(each.shockBps()).add(ROUND_UP).divide(WHOLE_BPS));
            }
        }
        return new RiskRow(
                id,
                risk,
                exposure,
                holdings,
                openBuys,
                BigInteger.valueOf(account.owns(quote.id())),
                account.openOrders());
    }
}
