package dev.bourse.platform.config.store;

import java.util.List;

/** The result of a change of the configuration. Only {@link Changed} has changed anything. */
public sealed interface ChangeResult {
    /**
     * The change is stored.
     *
     * @param version the new version, or the current one if all values were the same before
     * @param notes a sentence for each value that does not take effect at once
     */
    record Changed(long version, List<String> notes) implements ChangeResult {}

    /** The change is not valid. There is one sentence for each fault. */
    record Refused(List<String> faults) implements ChangeResult {}

    /** The configuration has another version than the expected one. */
    record Conflict(long expected, long version) implements ChangeResult {
        /** One sentence for the user. */
        public String message() {
            return "the configuration is at version " + version + ", not " + expected
                    + ", review the new values and try again";
        }
    }
}
