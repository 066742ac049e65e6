package dev.bourse.gateway.backoffice.routing.algorithm;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.TreeMap;

/**
 * The plan for the rest of an order. A new one begins after a change, a pause or an outage, so that no burst follows.
 *
 * @param start when this plan began
 * @param filledBefore the order's filled quantity at that time
 * @param volume the market's volume since then
 * @param counters the volume counters at that time, keyed by the sequence from which each counts, which can differ
 *     between gateways
 */
public record SliceSchedule(long start, BigDecimal filledBefore, BigDecimal volume, Map<Long, BigDecimal> counters) {
    private static final int ALL_BPS = 10_000;

    static SliceSchedule from(long start, BigDecimal filled) {
        return new SliceSchedule(start, filled, BigDecimal.ZERO, Map.of());
    }

    SliceSchedule observe(long since, BigDecimal counter) {
        Map<Long, BigDecimal> known = new TreeMap<>(counters);
        BigDecimal atStart = known.computeIfAbsent(since, first -> counter.subtract(volume));
        return new SliceSchedule(start, filledBefore, volume.max(counter.subtract(atStart)), known);
    }

    /** The end of the current interval. If less than half an interval would remain, it extends to the order's end. */
    long intervalEnd(ParentTerms terms, long now) {
        long end = now + terms.interval() - Math.floorMod(now - start, terms.interval());
        return terms.end() - end < terms.interval() / 2 ? terms.end() : end;
    }

    /** The quantity by which the order is behind this plan. */
    BigDecimal shortfall(ParentInstruction order, ParentTerms terms, BigDecimal filled, long now) {
        BigDecimal open = terms.quantity().subtract(filled);
        BigDecimal done = filled.subtract(filledBefore);
        BigDecimal wanted = switch (order.algorithm()) {
            case SWEEP -> open;
            case TWAP, VWAP -> byCurve(order, terms, now).subtract(done);
            case POV -> byVolume(order, terms, done).subtract(done);
            case ICEBERG -> terms.displayQuantity();
        };
        return wanted.min(open).max(BigDecimal.ZERO);
    }

    private BigDecimal byCurve(ParentInstruction order, ParentTerms terms, long now) {
        VolumeCurve curve = order.curve().orFlat(start, terms.end());
        return terms.quantity()
                .subtract(filledBefore)
                .multiply(curve.between(start, intervalEnd(terms, now)))
                .divide(curve.between(start, terms.end()).multiply(order.lot()), 0, RoundingMode.HALF_UP)
                .multiply(order.lot());
    }

    /** Follows only the volume of other traders, so that the order does not chase its own trades. */
    private BigDecimal byVolume(ParentInstruction order, ParentTerms terms, BigDecimal done) {
        BigDecimal others = order.paper() ? volume : volume.subtract(done);
        BigDecimal othersBps = BigDecimal.valueOf(ALL_BPS - terms.participationBps());
        return others.multiply(BigDecimal.valueOf(terms.participationBps()))
                .divide(othersBps.multiply(order.lot()), 0, RoundingMode.DOWN)
                .multiply(order.lot());
    }
}
