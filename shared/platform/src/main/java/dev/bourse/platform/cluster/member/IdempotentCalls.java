package dev.bourse.platform.cluster.member;

import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs idempotent cluster calls, and retries pending ones so that their partition does not stall. Hazelcast would wait
 * one to two seconds for the backup on a dead member, and two minutes for a request that was lost with its connection.
 * The first response counts. Thread-safe.
 */
public final class IdempotentCalls {
    /**
     * Delays of the repetitions. Other members detect the death slightly later, and may still wait for the dead member
     * until then.
     */
    private static final long[] REPEAT_MILLIS = {25, 100, 400};

    private static final long OVERDUE_MILLIS = 5_000;

    private final Vertx vertx;
    private final Set<Call<?>> unanswered = Collections.synchronizedSet(new LinkedHashSet<>());

    private List<Call<?>> pendingAtLastCheck = List.of();

    IdempotentCalls(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Creates an instance that retries when another member dies or a call is overdue. */
    public static IdempotentCalls of(Vertx vertx, HazelcastInstance hazelcast) {
        IdempotentCalls calls = new IdempotentCalls(vertx);
        hazelcast.getCluster().addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberRemoved(MembershipEvent event) {
                for (long after : REPEAT_MILLIS) {
                    vertx.setTimer(after, late -> calls.repeatUnanswered());
                }
            }
        });
        vertx.setPeriodic(OVERDUE_MILLIS, timer -> calls.repeatOverdue());
        return calls;
    }

    /** Runs a call. The future completes on the caller's context. */
    public <T> Future<T> call(Supplier<CompletionStage<T>> call) {
        Call<T> started = new Call<>(vertx.getOrCreateContext(), call);
        unanswered.add(started);
        started.attempt();
        return started.answer.future().onComplete(answered -> unanswered.remove(started));
    }

    /** Repeats all calls that have no answer yet, the oldest first. */
    void repeatUnanswered() {
        List.copyOf(unanswered).forEach(Call::attempt);
    }

    /** Retries the calls that were already pending at the previous check. Called by one timer. */
    void repeatOverdue() {
        pendingAtLastCheck.stream().filter(unanswered::contains).forEach(Call::attempt);
        pendingAtLastCheck = List.copyOf(unanswered);
    }

    private final class Call<T> {
        private final Context context;
        private final Supplier<CompletionStage<T>> call;
        private final Promise<T> answer = Promise.promise();
        private int inProgress;

        private Call(Context context, Supplier<CompletionStage<T>> call) {
            this.context = context;
            this.call = call;
        }

        private void attempt() {
            synchronized (this) {
                inProgress++;
            }
            ClusterRetry.call(vertx, context, call).onComplete(answer::tryComplete, this::failed);
        }

        /** Fails the call only after all of its attempts have failed. */
        private void failed(Throwable failure) {
            boolean last;
            synchronized (this) {
                last = --inProgress == 0;
            }
            if (last) {
                answer.tryFail(failure);
            }
        }
    }
}
