package dev.bourse.gateway.backoffice.routing.algorithm;

import dev.bourse.exchange.protocol.Side;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.model.TradedVolume;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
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
    private static final List<String> SPECIFIC = List.of(
            "startTime",
            "durationSeconds",
            "intervalSeconds",
            "profile",
            "participationBps",
            "displayQuantity",
            "paused");

    private ParentRequests() {}

    /** Reads a new order. */
    public static ParentOrder create(
            Fields body, ParentInstruction.Owner owner, ListedInstrument instrument, long now) {
        Algorithm algorithm = body.choice("algorithm", List.of(Algorithm.values()), Algorithm.SWEEP);
        required(algorithm).forEach(body::require);
        rejectUnused(body, algorithm);
        boolean paper = body.flag("paper");
        if (paper && algorithm == Algorithm.ICEBERG) {
            throw body.invalid("paper", "false, because paper venues do not simulate resting orders");
        }
        long start = Math.max(now, body.whole("startTime", 1, now + LATEST_START, now));
        long interval = algorithm == Algorithm.SWEEP ? SECOND : DEFAULT_INTERVAL;
        ParentTerms defaults = new ParentTerms(
                BigDecimal.ZERO, Optional.empty(), start + SWEEP_DURATION, interval, 0, BigDecimal.ZERO);
        ParentTerms terms = terms(body, defaults, instrument, start);
        VolumeCurve curve = algorithm == Algorithm.VWAP
                ? curve(body, instrument.volume().usual(now), start, terms.end())
                : VolumeCurve.FLAT;
        boolean buy = body.choice("side", List.of(Side.BUY, Side.SELL)) == Side.BUY;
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
    public static void change(ParentOrder order, Fields body, ListedInstrument instrument, long now) {
        if (!order.isOpen()) {
            throw Problem.of(
                            ErrorCode.ORDER_ENDED,
                            "The order is " + Fields.wireName(order.progress().status()))
                    .field("id");
        }
        rejectUnused(body, order.instruction().algorithm());
        order.change(terms(body, order.terms(), instrument, order.instruction().start()), now);
        if (body.flag("paused")) {
            order.stop(ParentOrder.Status.PAUSED, "");
        } else if (body.has("paused")) {
            order.resume(now);
        }
    }

    private static List<String> required(Algorithm algorithm) {
        return switch (algorithm) {
            case SWEEP -> List.of("quantity");
            case TWAP, VWAP -> List.of("quantity", "durationSeconds");
            case POV -> List.of("quantity", "durationSeconds", "participationBps");
            case ICEBERG -> List.of("quantity", "durationSeconds", "displayQuantity", "price");
        };
    }

    private static void rejectUnused(Fields body, Algorithm algorithm) {
        for (String name : SPECIFIC) {
            boolean used = switch (name) {
                case "profile" -> algorithm == Algorithm.VWAP;
                case "participationBps" -> algorithm == Algorithm.POV;
                case "displayQuantity" -> algorithm == Algorithm.ICEBERG;
                default -> algorithm != Algorithm.SWEEP;
            };
            if (body.has(name) && !used) {
                throw body.invalid(name, "absent with the algorithm " + Fields.wireName(algorithm));
            }
        }
    }

    private static ParentTerms terms(Fields body, ParentTerms old, ListedInstrument instrument, long start) {
        instrument.requireOnGrid("price", body.all().get("price"));
        return new ParentTerms(
                multiple(body, "quantity", instrument.lot()).orElse(old.quantity()),
                multiple(body, "price", instrument.tick()).or(old::limit),
                start + SECOND * body.whole("durationSeconds", 1, DAY_SECONDS, (old.end() - start) / SECOND),
                SECOND * body.whole("intervalSeconds", 1, 3_600, old.interval() / SECOND),
                (int) body.whole("participationBps", 1, 5_000, old.participationBps()),
                multiple(body, "displayQuantity", instrument.lot()).orElse(old.displayQuantity()));
    }

    private static Optional<BigDecimal> multiple(Fields body, String name, Step step) {
        return body.has(name) ? Optional.of(step.times(body.steps(name, step))) : Optional.empty();
    }

    private static VolumeCurve curve(Fields body, List<Long> usual, long start, long end) {
        if (!body.has("profile")) {
            return new VolumeCurve(0, TradedVolume.PART_MICROS, usual).orFlat(start, end);
        }
        List<Long> weights = ((List<?>) body.value("profile"))
                .stream()
                        .map(weight -> Step.number("profile", weight).longValue())
                        .toList();
        if (weights.stream().allMatch(weight -> weight == 0) || weights.size() > (end - start) / SECOND) {
            throw body.invalid("profile", "at most one weight per second, with at least one above 0");
        }
        return new VolumeCurve(start, Math.ceilDiv(end - start, weights.size()), weights);
    }
}
