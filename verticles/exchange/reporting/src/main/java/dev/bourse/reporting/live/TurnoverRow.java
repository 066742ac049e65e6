package dev.bourse.reporting.live;

import java.math.BigInteger;

/**
 * The turnover of an instrument. Each match counts once.
 *
 * @param instrument its id at the exchange
 * @param symbol its symbol
 * @param base the asset that is traded
 * @param quote the asset that prices are in
 * @param turnover the value of the trades, in the smallest units of the quote asset
 * @param volume the traded amount, in the smallest units of the base asset
 * @param trades number of matches
 */
public record TurnoverRow(
        int instrument,
        String symbol,
        ReplicaAsset base,
        ReplicaAsset quote,
        BigInteger turnover,
        BigInteger volume,
        long trades) {}
