package dev.bourse.fix.store;

import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Context;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Stores the changes of all sessions together. One commit is in flight at a time, and the next takes all that has
 * changed in the meantime. Runs on one context.
 */
public final class GroupCommit {
    /** After a commit with many sessions, the next waits 1 ms for each this many. Fewer rows cost less. */
    private static final int SESSIONS_A_MILLISECOND = 10;

    private static final int MAX_PAUSE_MILLIS = 10;

    private final Context context;
    private final SessionTables tables;
    private final Counter commits;
    private final Counter failed;
    private final Counter fenced;
    private final Set<Member> changed = new LinkedHashSet<>();
    private boolean busy;

    /** A session. */
    public interface Member {
        /** Returns the changes since the last call. */
        SessionEntry nextEntry();

        /** The entry is on disk. */
        void onStored(SessionPosition position);

        /** The entry may be missing. The session must not send or store anything more. */
        void onLost(String why);
    }

    public GroupCommit(Context context, SessionTables tables, Telemetry telemetry) {
        this.context = context;
        this.tables = tables;
        commits = telemetry.counter("fix.commits", "transactions with the changes of FIX sessions");
        failed = telemetry.counter("fix.commits.failed", "failed transactions, whose sessions were disconnected");
        fenced = telemetry.counter("fix.sessions.fenced", "sessions that another process has taken");
    }

    /** Includes a session in the next commit. */
    public void add(Member session) {
        changed.add(session);
        if (!busy) {
            busy = true;
            context.runOnContext(later -> commit());
        }
    }

    /** Leaves a session out. */
    public void remove(Member session) {
        changed.remove(session);
    }

    private void commit() {
        busy = !changed.isEmpty();
        if (!busy) {
            return;
        }
        List<Member> sessions = List.copyOf(changed);
        changed.clear();
        List<SessionEntry> entries = sessions.stream().map(Member::nextEntry).toList();
        commits.increment();
        tables.append(entries).onComplete(result -> {
            commitAfter(Math.min(MAX_PAUSE_MILLIS, sessions.size() / SESSIONS_A_MILLISECOND));
            if (result.succeeded()) {
                notify(sessions, entries, result.result());
            } else {
                failed.increment();
                sessions.forEach(session ->
                        session.onLost("the database failed: " + result.cause().getMessage()));
            }
        });
    }

    private void commitAfter(int millis) {
        if (millis == 0) {
            context.runOnContext(later -> commit());
        } else {
            context.owner().setTimer(millis, timer -> commit());
        }
    }

    private void notify(List<Member> sessions, List<SessionEntry> entries, Set<Integer> stored) {
        for (int i = 0; i < sessions.size(); i++) {
            SessionPosition position = entries.get(i).position();
            if (stored.contains(position.session())) {
                sessions.get(i).onStored(position);
            } else {
                fenced.increment();
                sessions.get(i).onLost("another process has taken the session");
            }
        }
    }
}
