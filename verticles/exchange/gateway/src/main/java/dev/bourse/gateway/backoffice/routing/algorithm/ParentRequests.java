package dev.bourse.gateway.backoffice.routing.algorithm;

import dev.bourse.exchange.protocol.Side;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.model.TradedVolume;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Reads new parent orders and their changes from the fields of a request. */
public final class ParentRequests {
    private static final long SECOND = 1_000_000;
    private static final long DAY_SECONDS = 86_400;
    private static final long LATEST_START = 7 * DAY_SECONDS * SECOND;
    /** A sweep lasts long enough for another gateway to finish it. */
    private static final long SWEEP_DURATION = 30 * SECOND;

    private static final long DEFAULT_INTERVAL = 5 * SECOND;

    private ParentRequests() {}

    /** Reads a new order. */
    public static ParentOrder create(
            Body.NewParentOrder body, ParentInstruction.Owner owner, ListedInstrument instrument, long now) {
        Algorithm algorithm = body.algorithm().choice(List.of(Algorithm.values()), Algorithm.SWEEP);
        required(body, algorithm).forEach(Field::require);
        rejectUnused(body, algorithm);
        boolean paper = body.paper().flag();
        if (paper && algorithm == Algorithm.ICEBERG) {
            throw body.paper().invalid("false, because paper venues do not simulate resting orders");
        }
        long start = Math.max(now, body.startTime().whole(1, now + LATEST_START, now));
        long interval = algorithm == Algorithm.SWEEP ? SECOND : DEFAULT_INTERVAL;
        ParentTerms defaults = new ParentTerms(
                BigDecimal.ZERO, Optional.empty(), start + SWEEP_DURATION, interval, 0, BigDecimal.ZERO);
        ParentTerms terms = terms(new Body.ParentOrderChange(body), defaults, instrument, start);
        VolumeCurve curve = algorithm == Algorithm.VWAP
                ? curve(body, instrument.volume().usual(now), start, terms.end())
                : VolumeCurve.FLAT;
        boolean buy = body.side().choice(List.of(Side.BUY, Side.SELL)) == Side.BUY;
        return ParentOrder.of(
                new ParentInstruction(
                        owner,
                        instrument.symbol(),
                        buy,
                        algorithm,
                        paper,
                        instrument.lot().size(),
                        start,
                        curve),
                terms);
    }

    /** Applies a change. An absent field stays as it is. */
    public static void change(ParentOrder order, Body.ParentOrderChange body, ListedInstrument instrument, long now) {
        if (!order.isOpen()) {
            throw Problem.of(
                            ErrorCode.ORDER_ENDED,
                            "The order is " + Fields.wireName(order.progress().status()))
                    .field("id");
        }
        rejectUnused(body, order.instruction().algorithm());
        order.change(terms(body, order.terms(), instrument, order.instruction().start()), now);
        if (body.paused().flag()) {
            order.stop(ParentOrder.Status.PAUSED, "");
        } else if (body.paused().isPresent()) {
            order.resume(now);
        }
    }

    private static List<Field> required(Body.NewParentOrder body, Algorithm algorithm) {
        return switch (algorithm) {
            case SWEEP -> List.of(body.quantity());
            case TWAP, VWAP -> List.of(body.quantity(), body.durationSeconds());
            case POV -> List.of(body.quantity(), body.durationSeconds(), body.participationBps());
            case ICEBERG -> List.of(body.quantity(), body.durationSeconds(), body.displayQuantity(), body.price());
        };
    }

    private static void rejectUnused(Fields fields, Algorithm algorithm) {
        var body = new Body.NewParentOrder(fields);
        boolean scheduled = algorithm != Algorithm.SWEEP;
        rejectUnless(scheduled, algorithm, body.startTime(), body.durationSeconds(), body.intervalSeconds());
        rejectUnless(algorithm == Algorithm.VWAP, algorithm, body.profile());
        rejectUnless(algorithm == Algorithm.POV, algorithm, body.participationBps());
        rejectUnless(algorithm == Algorithm.ICEBERG, algorithm, body.displayQuantity());
        rejectUnless(scheduled, algorithm, new Body.ParentOrderChange(fields).paused());
    }

    private static void rejectUnless(boolean used, Algorithm algorithm, Field... fields) {
        for (Field field : fields) {
            if (field.isPresent() && !used) {
                throw field.invalid("omitted when algorithm is " + Fields.wireName(algorithm));
            }
        }
    }

    private static ParentTerms terms(
            Body.ParentOrderChange body, ParentTerms old, ListedInstrument instrument, long start) {
        instrument.requireOnGrid("price", body.price().orNull());
        return new ParentTerms(
                multiple(body.quantity(), instrument.lot()).orElse(old.quantity()),
                multiple(body.price(), instrument.tick()).or(old::limit),
                start + SECOND * body.durationSeconds().wholeOr((old.end() - start) / SECOND),
                SECOND * body.intervalSeconds().wholeOr(old.interval() / SECOND),
                body.participationBps().intOr(old.participationBps()),
                multiple(body.displayQuantity(), instrument.lot()).orElse(old.displayQuantity()));
    }

    private static Optional<BigDecimal> multiple(Field field, Step step) {
        return field.isPresent() ? Optional.of(step.times(step.positiveCount(field, 0))) : Optional.empty();
    }

    private static VolumeCurve curve(Body.NewParentOrder body, List<Long> usual, long start, long end) {
        if (!body.profile().isPresent()) {
            return new VolumeCurve(0, TradedVolume.PART_MICROS, usual).orFlat(start, end);
        }
        List<Long> weights = body.profile().wholes(0, Long.MAX_VALUE);
        if (weights.stream().allMatch(weight -> weight == 0) || weights.size() > (end - start) / SECOND) {
            throw body.profile().invalid("at most one weight per second, with at least one above 0");
        }
        return new VolumeCurve(start, Math.ceilDiv(end - start, weights.size()), weights);
    }
}
