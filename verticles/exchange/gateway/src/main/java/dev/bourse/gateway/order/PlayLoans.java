package dev.bourse.gateway.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.margin.PricedInstrument;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;

/**
 * Collects the commands that let a simulated market lend. The exchange gets play money and shares wherever it runs low,
 * and an instrument that is supplied while it has the default terms gets those of a usual broker. Not thread-safe.
 */
public final class PlayLoans {
    /** What the exchange should be able to lend of an asset, in whole units of the currency of its price. */
    private static final BigInteger WORTH = BigInteger.valueOf(100_000_000);
    /** Leaves room for the other accounts and for splits. */
    private static final BigInteger MAX_UNITS = BigInteger.valueOf(Money.MAX / 256);

    private static final int INITIAL_BPS = 5_000;
    private static final int MAINTENANCE_BPS = 2_500;
    /** A share that costs less than the default minimum gets its price divided by this. */
    private static final int MINIMUM_DIVISOR = 4;

    private final Commands commands;
    private final IntToLongFunction lendable;
    private final long lastOutput;
    private final Set<Integer> supplied = new HashSet<>();
    private final List<byte[]> collected = new ArrayList<>();

    /**
     * @param lendable returns the units of an asset that the exchange can lend now
     * @param lastOutput makes the references of the deposits unique
     */
    public PlayLoans(Commands commands, IntToLongFunction lendable, long lastOutput) {
        this.commands = commands;
        this.lendable = lendable;
        this.lastOutput = lastOutput;
    }

    /** Adds what an instrument lacks. One without a price has to wait, but nobody can borrow it either. */
    public void add(int id, PricedInstrument instrument, int quoteDecimals) {
        if (instrument.isDelisted() || instrument.marketPrice() == 0) {
            return;
        }
        // One unit of the base asset costs price / per quote units.
        BigInteger price =
                BigInteger.valueOf(instrument.marketPrice()).multiply(BigInteger.valueOf(instrument.tickQuoteUnits()));
        BigInteger per =
                BigInteger.valueOf(instrument.lotBaseUnits()).multiply(BigInteger.valueOf(instrument.tickDivisor()));
        BigInteger worth = WORTH.multiply(BigInteger.TEN.pow(quoteDecimals));
        supply(instrument.quoteAssetId(), worth);
        supply(instrument.baseAssetId(), worth.multiply(per).divide(price));
        MarginTerms terms = instrument.marginTerms();
        if (supplied.contains(instrument.baseAssetId()) && terms.equals(MarginTerms.standard(quoteDecimals))) {
            BigInteger ofShare = price.multiply(BigInteger.TEN.pow(instrument.baseDecimals()))
                    .divide(per);
            long minimum = ofShare.compareTo(BigInteger.valueOf(terms.minimumPerShare())) < 0
                    ? ofShare.longValue() / MINIMUM_DIVISOR
                    : terms.minimumPerShare();
            MarginTerms usual = new MarginTerms(
                    INITIAL_BPS, MAINTENANCE_BPS, terms.shortInitialBps(), terms.shortMaintenanceBps(), minimum);
            collected.add(commands.setMarginTerms(id, usual));
        }
    }

    /** The commands so far. */
    public List<byte[]> commands() {
        return List.copyOf(collected);
    }

    private void supply(int asset, BigInteger wanted) {
        long units = wanted.min(MAX_UNITS).longValue();
        long lacking = units - lendable.applyAsLong(asset);
        if (lacking > units / 2 && supplied.add(asset)) {
            collected.add(commands.deposit(Accounts.EXCHANGE, asset, lacking, "loans " + asset + " " + lastOutput, 0));
        }
    }
}
