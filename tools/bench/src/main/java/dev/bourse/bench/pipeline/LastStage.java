package dev.bourse.bench.pipeline;

/** The last stage of a run. The stage after it does nothing. */
enum LastStage {
    /** The feed alone. */
    FEED("feed -> null"),
    /** Feed and state. */
    STATE("feed -> state -> null"),
    /** Feed, state and classification. */
    CLASSIFICATION("feed -> state -> classification");

    private final String label;

    LastStage(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
