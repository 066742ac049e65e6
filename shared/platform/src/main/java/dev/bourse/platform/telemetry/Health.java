package dev.bourse.platform.telemetry;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * The health checks of a process. A process is <i>live</i> unless it must be restarted, and <i>ready</i> if it can do
 * its work. Checks run on an event loop and must not block. Safe for all threads.
 */
public final class Health {
    private final Map<String, Supplier<Status>> live = new ConcurrentSkipListMap<>();
    private final Map<String, Supplier<Status>> ready = new ConcurrentSkipListMap<>();

    /**
     * The result of a check.
     *
     * @param up whether the check has passed
     * @param reason a short explanation for people
     */
    public record Status(boolean up, String reason) {
        public static Status up(String reason) {
            return new Status(true, reason);
        }

        public static Status down(String reason) {
            return new Status(false, reason);
        }
    }

    /** Adds or replaces a check of liveness. */
    public void live(String name, Supplier<Status> check) {
        live.put(name, check);
    }

    /** Adds or replaces a check of readiness. */
    public void ready(String name, Supplier<Status> check) {
        ready.put(name, check);
    }

    /** Removes a check of either kind. */
    public void remove(String name) {
        live.remove(name);
        ready.remove(name);
    }

    /** The results of all liveness checks, by name. */
    public Map<String, Status> liveness() {
        return run(live);
    }

    /** The results of all readiness checks, by name. */
    public Map<String, Status> readiness() {
        return run(ready);
    }

    private static Map<String, Status> run(Map<String, Supplier<Status>> checks) {
        Map<String, Status> answers = new ConcurrentSkipListMap<>();
        checks.forEach((name, check) -> answers.put(name, answer(check)));
        return answers;
    }

    private static Status answer(Supplier<Status> check) {
        try {
            return check.get();
        } catch (RuntimeException broken) {
            return Status.down("the check itself failed: " + broken);
        }
    }
}
