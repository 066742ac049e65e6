package dev.bourse.sandbox.fault;

import java.util.Set;

/** An action of a program at which the search could inject a fault. */
public record FaultSite(FaultTrigger on, Set<Trait> traits, ProgramProfile program) {
    /** What decides whether a fault can hit an action. */
    public enum Trait {
        /** It places or cancels an order that rests in the book. */
        RESTING,
        /** It places a limit order that trades on arrival. */
        MARKETABLE_LIMIT,
        /** It is the start of a program that sells, but no more than it has bought. */
        SELLS_ONLY_PURCHASES,
        STOP,
        /** It places an order that has a stop at once, as a bracket does. */
        BRACKET,
        /** The program has an open order in the instrument afterwards. */
        WITH_ORDERS,
        /** The program is short afterwards. */
        SHORT,
        /** The program asks for this order, or for a list of orders, afterwards. */
        FOLLOWED_UP,
        /** The same query gets different answers. */
        CHANGING,
        /** The program does it only when it has been told to stop. */
        PARTING
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether it places an order, other than during shutdown. */
    public boolean placesOrder() {
        return on == FaultTrigger.ORDER && !is(Trait.PARTING);
    }

    /** Whether it places a stop, alone or in a bracket. */
    public boolean placesStop() {
        return placesOrder() && (is(Trait.STOP) || is(Trait.BRACKET));
    }

    /** Whether it places an order that stays open. */
    public boolean placesOpenOrder() {
        return placesStop() || (placesOrder() && is(Trait.RESTING));
    }

    /** Whether it places, cancels or replaces an order, other than during shutdown. */
    public boolean trades() {
        return FaultTrigger.TRADING.contains(on) && !is(Trait.PARTING);
    }
}
