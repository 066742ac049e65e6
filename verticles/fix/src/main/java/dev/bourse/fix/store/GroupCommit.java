package dev.bourse.fix.store;

import dev.bourse.fix.store.SessionClaim.Member;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Stores the changes of all sessions together in PostgreSQL, while version 2 is in force. One commit is in flight at a
 * time, and the next takes all that has changed in the meantime. Runs on one context.
 */
final class GroupCommit {
    /** After a commit, the next one waits 1 ms per this many sessions, so that changes gather into fewer rows. */
    private static final int SESSIONS_A_MILLISECOND = 10;

    private static final int MAX_PAUSE_MILLIS = 10;

    private final Context context;
    private final SessionTables tables;
    private final StoreCounts counts;
    private final Set<Member> changed = new LinkedHashSet<>();
    private boolean busy;

    GroupCommit(Context context, SessionTables tables, StoreCounts counts) {
        this.context = context;
        this.tables = tables;
        this.counts = counts;
    }

    /** Takes a session, and creates it if it is new. */
    Future<SessionClaim> claim(String user, String name, int maxOfUser) {
        return tables.claim(user, name, maxOfUser)
                .compose(position -> tables.orders(position).map(orders -> new Claim(this, position, orders)));
    }

    private record Claim(GroupCommit commits, SessionPosition position, List<byte[]> orders) implements SessionClaim {
        @Override
        public boolean isInLog() {
            return false;
        }

        @Override
        public long entryOutput() {
            return 0;
        }

        @Override
        public boolean mayExtendCheckpoint() {
            return false;
        }

        @Override
        public boolean needsCheckpoint() {
            return false;
        }

        @Override
        public void store(Member session) {
            commits.add(session);
        }

        @Override
        public void release(Member session) {
            commits.changed.remove(session);
        }

        @Override
        public Future<Boolean> messages(
                SessionPosition stored, int from, int next, Function<List<String>, Future<Void>> pages) {
            return commits.tables.messages(stored, from, next, pages).map(true);
        }
    }

    private void add(Member session) {
        changed.add(session);
        if (!busy) {
            busy = true;
            context.runOnContext(later -> commit());
        }
    }

    private void commit() {
        busy = !changed.isEmpty();
        if (!busy) {
            return;
        }
        List<Member> sessions = List.copyOf(changed);
        changed.clear();
        List<SessionEntry> entries = sessions.stream().map(Member::nextEntry).toList();
        counts.commits().increment();
        tables.append(entries).onComplete(result -> {
            commitAfter(Math.min(MAX_PAUSE_MILLIS, sessions.size() / SESSIONS_A_MILLISECOND));
            if (result.succeeded()) {
                notify(sessions, entries, result.result());
            } else {
                counts.failed().increment();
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
                counts.fenced().increment();
                sessions.get(i).onLost("another process has taken the session");
            }
        }
    }
}
