package dev.bourse.gateway.backoffice.routing.algorithm;

import java.math.BigDecimal;
import java.util.List;

/** The expected volume over time: weights for parts of equal length, which repeat from an origin. */
public record VolumeCurve(long origin, long partLength, List<Long> weights) {
    /** The same volume at all times. */
    public static final VolumeCurve FLAT = new VolumeCurve(0, Long.MAX_VALUE, List.of(1L));

    /** This curve, or the flat one if it expects no volume in a period. */
    public VolumeCurve orFlat(long from, long to) {
        return between(from, to).signum() > 0 ? this : FLAT;
    }

    /** The expected volume of a period. Its unit is arbitrary, so it can only be compared with other periods. */
    BigDecimal between(long from, long to) {
        BigDecimal sum = BigDecimal.ZERO;
        long at = from;
        while (at < to) {
            long part = Math.floorDiv(at - origin, partLength);
            long end = Math.min(to, origin + (part + 1) * partLength);
            long weight = weights.get(Math.floorMod(part, weights.size()));
            sum = sum.add(BigDecimal.valueOf(weight).multiply(BigDecimal.valueOf(end - at)));
            at = end;
        }
        return sum;
    }
}
