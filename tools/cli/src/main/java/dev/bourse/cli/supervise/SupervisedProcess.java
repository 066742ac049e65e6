package dev.bourse.cli.supervise;

import dev.bourse.gateway.GatewayGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A supervised process. It has the process's plan, its restart policy and its state, which is read from its log. Used
 * by the supervisor's thread.
 */
final class SupervisedProcess {
    private static final Pattern JOINED = Pattern.compile("joined the cluster .*\\bmanagement at (http://\\S+)");
    private static final Pattern UP = Pattern.compile("up after \\d+ ms\\b.*\\bmanagement at (http://\\S+)");
    private static final Pattern PAGE = Pattern.compile("browsers are served at (http://\\S+)");
    private static final byte[] END = "end\n".getBytes(StandardCharsets.UTF_8);

    private final ClusterPlan.Member member;
    private final RestartPolicy policy;
    private volatile @Nullable Process process;
    private long startedAt;
    private boolean everStarted;
    private boolean everUp;
    private boolean joined;
    private boolean up;
    private boolean refused;
    private int failedChecks;
    private String management = "";
    private String page = "";
    private String lastLine = "none";

    /** The event that a line of the log reports. */
    enum Event {
        JOINED,
        UP,
        SIGN_IN,
        NOTHING
    }

    SupervisedProcess(ClusterPlan.Member member, RestartPolicy policy) {
        this.member = member;
        this.policy = policy;
    }

    ClusterPlan.Member member() {
        return member;
    }

    RestartPolicy policy() {
        return policy;
    }

    void started(Process started, long now) {
        process = started;
        startedAt = now;
        everStarted = true;
        refused = false;
        failedChecks = 0;
        page = "";
    }

    void ended() {
        process = null;
        joined = false;
        up = false;
    }

    Event onLine(String line) {
        if (!line.isBlank()) {
            lastLine = line;
            refused = line.startsWith("bourse: ");
        }
        Matcher found = PAGE.matcher(line);
        if (found.find()) {
            page = found.group(1);
        }
        found = JOINED.matcher(line);
        if (found.find()) {
            joined = true;
            management = found.group(1);
            return Event.JOINED;
        }
        if (UP.matcher(line).find()) {
            everUp = true;
            up = true;
            return Event.UP;
        }
        return line.startsWith(GatewayGroup.SIGN_IN) ? Event.SIGN_IN : Event.NOTHING;
    }

    /** Records the result of a health check. Returns true when the given number of checks has failed in a row. */
    boolean isSilent(boolean healthy, int limit) {
        failedChecks = healthy ? 0 : failedChecks + 1;
        return failedChecks == limit;
    }

    /** Requests the end of the process. */
    void requestEnd() {
        Process running = process;
        if (running == null) {
            return;
        }
        try {
            running.getOutputStream().write(END);
            running.getOutputStream().flush();
        } catch (IOException closed) {
            // The process has closed its input or is ending. A signal has the same effect.
            running.destroy();
        }
    }

    void kill() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
        }
    }

    long pid() {
        Process running = process;
        return running == null ? 0 : running.pid();
    }

    long startedAt() {
        return startedAt;
    }

    String management() {
        return management;
    }

    String page() {
        return page;
    }

    String lastLine() {
        return lastLine;
    }

    /** Returns whether the last line was an error that prevented the start. */
    boolean refusedToStart() {
        return refused;
    }

    boolean isNew() {
        return !everStarted;
    }

    boolean wasNeverUp() {
        return !everUp;
    }

    boolean isRunning() {
        return process != null;
    }

    boolean isStarting() {
        return process != null && !joined;
    }

    boolean hasJoined() {
        return joined;
    }

    boolean isUp() {
        return up;
    }
}
