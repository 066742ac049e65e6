package dev.bourse.gateway.model;

import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;

/**
 * What an account has traded in an instrument, and its open orders. Quantities are in lots, values in quote units. Not
 * thread-safe.
 */
public final class Position {
    long bought;
    long sold;
    long openBuy;
    long openSell;
    BigInteger boughtValue = BigInteger.ZERO;
    BigInteger soldValue = BigInteger.ZERO;
    BigInteger fees = BigInteger.ZERO;
    CostBasis basis = CostBasis.EMPTY;

    /** The held quantity: bought and deposited, minus sold and withdrawn. */
    public long lots() {
        return basis.lots();
    }

    /** Value and profit at the last price of the position's instrument. */
    public Valuation valuation(ListedInstrument instrument) {
        return basis.valuation(instrument.prices);
    }

    public long bought() {
        return bought;
    }

    public long sold() {
        return sold;
    }

    public long openBuy() {
        return openBuy;
    }

    public long openSell() {
        return openSell;
    }

    public BigInteger boughtValue() {
        return boughtValue;
    }

    public BigInteger soldValue() {
        return soldValue;
    }

    public BigInteger fees() {
        return fees;
    }

    void open(boolean buy, long lots) {
        if (buy) {
            openBuy += lots;
        } else {
            openSell += lots;
        }
    }

    void trade(boolean buy, long lots, long value, long fee, MarkPrices prices) {
        basis = basis.change(buy ? lots : -lots, BigInteger.valueOf(buy ? value : -value), fee, prices);
        if (buy) {
            bought += lots;
            boughtValue = boughtValue.add(BigInteger.valueOf(value));
        } else {
            sold += lots;
            soldValue = soldValue.add(BigInteger.valueOf(value));
        }
        fees = fees.add(BigInteger.valueOf(fee));
    }

    void transfer(Snapshot snapshot) {
        bought = snapshot.number("bought", bought);
        sold = snapshot.number("sold", sold);
        openBuy = snapshot.number("open buy", openBuy);
        openSell = snapshot.number("open sell", openSell);
        boughtValue = snapshot.value("bought value", boughtValue);
        soldValue = snapshot.value("sold value", soldValue);
        fees = snapshot.value("fees", fees);
        basis = snapshot.value("basis", basis);
    }
}
