package dev.bourse.crashtest.search;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Conduct;
import dev.bourse.crashtest.verdict.Conduct.Placement;
import dev.bourse.crashtest.verdict.Evidence;
import dev.bourse.crashtest.verdict.RecordedCall;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultTrigger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A kind of thing that a program does without faults, at its first occurrence.
 *
 * @param name such as {@code limit buy} or {@code cancel of a stop}
 * @param nth its number among the events of its trigger
 * @param total the number of all those events
 */
public record ProgramAction(String name, FaultTrigger on, int nth, int total, Set<Trait> traits) {
    /** A program may poll a dozen calls, which a fault tells apart only by their count. */
    private static final int MAX_QUERIES = 3;

    /** The actions of a run: its start, its requests in the order of their first use, and what its streams bring. */
    static List<ProgramAction> allOf(Evidence evidence, Conduct conduct, Baseline baseline) {
        List<RecordedCall> calls = RecordedCall.allOf(evidence);
        Set<Trait> ofStart =
                conduct.sells() && !baseline.needsInventory() ? Set.of(Trait.SELLS_ONLY_PURCHASES) : Set.of();
        List<ProgramAction> actions =
                new ArrayList<>(List.of(new ProgramAction("start", FaultTrigger.START, 1, 1, ofStart)));
        for (Action action : List.of(Action.ORDER, Action.CANCEL, Action.REPLACE, Action.QUERY, Action.MARKET_QUERY)) {
            List<RecordedCall> same =
                    calls.stream().filter(call -> call.is(action)).toList();
            Map<String, ProgramAction> firsts = new LinkedHashMap<>();
            for (int index = 0; index < same.size(); index++) {
                RecordedCall call = same.get(index);
                Optional<TrueOrder> order = orderOf(call, conduct);
                String name = name(call, order, conduct);
                if (call.wasAnswered(Outcome.ACCEPTED) && !firsts.containsKey(name)) {
                    FaultTrigger on = FaultTrigger.valueOf(action.name());
                    firsts.put(
                            name,
                            new ProgramAction(name, on, index + 1, same.size(), traits(call, order, calls, conduct)));
                }
            }
            actions.addAll(chosen(action, List.copyOf(firsts.values())));
        }
        new TreeMap<>(evidence.transcript().streamed())
                .forEach((on, count) -> actions.add(streamed(on, (int) Math.min(count, Integer.MAX_VALUE))));
        return actions;
    }

    /** The queries that come last are those of the trading loop, and not those of the start. */
    private static List<ProgramAction> chosen(Action action, List<ProgramAction> all) {
        return switch (action) {
            case QUERY -> all.reversed().stream().limit(MAX_QUERIES).toList();
            case MARKET_QUERY -> all.reversed().stream().limit(1).toList();
            case ORDER, CANCEL, REPLACE, TIME, OTHER -> all;
        };
    }

    private static ProgramAction streamed(FaultTrigger on, int count) {
        return switch (on) {
            case FILL -> new ProgramAction("report of a fill", on, 1, count, Set.of());
            case REPORT -> new ProgramAction("report of an order", on, 1, count, Set.of());
            // A gap shows only after a first message.
            default ->
                new ProgramAction(
                        on == FaultTrigger.BOOK ? "update of a book" : "update of the market",
                        on,
                        Math.min(2, count),
                        count,
                        Set.of());
        };
    }

    /** The order of a request, as it was right after its acceptance. */
    private static Optional<TrueOrder> orderOf(RecordedCall call, Conduct conduct) {
        return call.is(Action.QUERY) || call.is(Action.MARKET_QUERY)
                ? Optional.empty()
                : conduct.placements().stream()
                        .map(Placement::order)
                        .filter(call::concerns)
                        .findFirst();
    }

    private static String name(RecordedCall call, Optional<TrueOrder> order, Conduct conduct) {
        String kind = order.map(known -> switch (known.type()) {
                            case MARKET -> "market ";
                            case LIMIT -> known.open() ? "limit " : "marketable limit ";
                            case STOP -> "stop ";
                        }
                        + known.side())
                .orElse("");
        String action = call.request().action().name().toLowerCase(Locale.ROOT);
        if (kind.isEmpty()) {
            return call.is(Action.ORDER) || call.is(Action.CANCEL)
                    ? action
                    : call.request().name();
        }
        if (!call.is(Action.ORDER)) {
            // A dialect may know the legs only by the id of their entry.
            return action + " of a " + (isBracket(order, conduct) ? "bracket" : kind);
        }
        return kind
                + (isBracket(order, conduct) ? " with a bracket" : "")
                + (isShortSale(call, order, conduct) ? ", short" : "");
    }

    private static boolean isBracket(Optional<TrueOrder> order, Conduct conduct) {
        return order.filter(entry -> conduct.after(entry).orders().stream()
                        .anyMatch(exit -> exit.type() == TrueType.STOP
                                && exit.micros() == entry.micros()
                                && !exit.id().equals(entry.id())))
                .isPresent();
    }

    /** Elsewhere than at a broker, a position below 0 may be the sale of what the account has begun with. */
    private static boolean isShortSale(RecordedCall call, Optional<TrueOrder> order, Conduct conduct) {
        return call.ofBroker()
                && order.filter(sale -> sale.direction() < 0 && isShort(sale, conduct))
                        .isPresent();
    }

    private static boolean isShort(TrueOrder order, Conduct conduct) {
        return conduct.after(order).position().signum() < 0;
    }

    private static Set<Trait> traits(
            RecordedCall call, Optional<TrueOrder> order, List<RecordedCall> calls, Conduct conduct) {
        Map<Trait, Boolean> traits = Map.of(
                Trait.RESTING,
                order.map(known -> known.open() && known.type() == TrueType.LIMIT)
                                .orElse(call.is(Action.CANCEL))
                        || (!call.is(Action.ORDER) && isBracket(order, conduct)),
                Trait.MARKETABLE_LIMIT,
                order.filter(known -> known.type() == TrueType.LIMIT && known.traded())
                        .isPresent(),
                Trait.STOP,
                order.filter(known -> known.type() == TrueType.STOP).isPresent(),
                Trait.BRACKET,
                isBracket(order, conduct),
                Trait.WITH_ORDERS,
                order.filter(known -> !conduct.after(known).orders().isEmpty()).isPresent(),
                Trait.SHORT,
                order.filter(known -> isShort(known, conduct)).isPresent(),
                Trait.FOLLOWED_UP,
                calls.stream()
                        .filter(later -> later.number() > call.number()
                                && later.request().asksForOrders())
                        .anyMatch(later -> !later.request().hasTarget()
                                || order.filter(later::concerns).isPresent()),
                Trait.CHANGING,
                calls.stream()
                        .anyMatch(other -> other.request().equals(call.request())
                                && !other.answer().equals(call.answer())),
                Trait.PARTING,
                call.micros() > conduct.end());
        return traits.keySet().stream().filter(traits::get).collect(Collectors.toUnmodifiableSet());
    }

    /** The same action under a name of its own in the report. */
    ProgramAction with(String circumstance) {
        return new ProgramAction(name + " " + circumstance, on, nth, total, traits);
    }
}
