package dev.bourse.sandbox.fault;

import java.util.Set;

/** A bot action at which the search could inject a fault. */
public record FaultSite(FaultTrigger on, Set<Trait> traits, ProgramProfile program) {
    /** What decides whether a fault can hit an action. */
    public enum Trait {
        /** It places or cancels an order that rests in the book. */
        RESTING,
        /** It places a limit order that trades on arrival. */
        MARKETABLE_LIMIT,
        /** The startup of a bot that sells, but never more than it has bought. */
        SELLS_ONLY_PURCHASES,
        STOP,
        /** It places an order with an attached stop, such as a bracket. */
        BRACKET,
        /** The bot has an open order in the instrument afterwards. */
        WITH_ORDERS,
        /** The bot is short afterwards. */
        SHORT,
        /** The bot later queries this order or lists its orders. */
        FOLLOWED_UP,
        /** The response to this query changes over time. */
        CHANGING,
        /** The action occurs only during shutdown. */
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
