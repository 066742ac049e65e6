package dev.bourse.classification.engine;

/** Receives the result of a rule. The object is reused. */
public final class RuleResult {
    /** The class if a rule has no result. */
    public static final int NONE = -1;

    private int signalClass = NONE;
    private long strength;
    private String missingInput = "";

    /** Sets the class as an index into {@link Engine#classes}, and the strength in 1/10,000. */
    public void is(int ofClass, long ofStrength) {
        signalClass = ofClass;
        strength = ofStrength;
    }

    /** The rule has no result, so the instrument stays in its class. */
    public void unknown() {
        waitsFor("");
    }

    /** The rule has no result, because this input is not available yet. The engine's status shows the description. */
    public void waitsFor(String input) {
        is(NONE, 0);
        missingInput = input;
    }

    /** The input that the rule is waiting for, or an empty string. */
    public String missingInput() {
        return missingInput;
    }

    /** The class, or {@link #NONE}. */
    public int signalClass() {
        return signalClass;
    }

    /** The strength of the result in 1/10,000. Each engine defines its meaning. */
    public long strength() {
        return strength;
    }
}
