package dev.bourse.platform.access;

import dev.bourse.market.message.Signal;

/** Decides whose formulas a caller may see. Implementations are values, so they can be cache keys. */
public interface FormulaVisibility {
    /** Replaces the reason of a signal. */
    String HIDDEN = "The engine's formula is private";

    /** Whether the formula and inputs of this engine version are hidden. */
    boolean hides(Signal.Source source);
}
