package dev.bourse.fix.session;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.fix.order.ReportRouter;
import dev.bourse.fix.store.ExchangeLink;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each session the outputs after its own position. Sessions that are behind share a replay from the exchange's
 * recording, until it reaches the gateway's model. Runs on the gateway's context.
 */
public final class OutputFeed {
    private static final Logger LOG = LoggerFactory.getLogger(OutputFeed.class);
    private static final int MAX_REPLAYS = 4;
    /** For how many calls of {@link #passTime} a slow client may hold up its user's replay before it is logged out. */
    private static final int MAX_HELD = 100;

    private static final int QUEUE = 4_096;
    private static final Duration MAX_PAUSE = Duration.ofMillis(1);

    private final ExchangeLink gateway;
    private final Set<DurableSession> live = new LinkedHashSet<>();
    private final Set<DurableSession> waiting = new LinkedHashSet<>();
    private final List<SharedReplay> replays = new ArrayList<>();
    private ReportRouter router = new ReportRouter(0);

    public OutputFeed(ExchangeLink gateway) {
        this.gateway = gateway;
        gateway.exchange().onOutputs((number, buffer, offset, length) -> routeLive(number, buffer, offset));
        gateway.exchange().onReplaced(this::onModelReplaced);
    }

    /** The new model has no members yet, so sessions that are catching up must log on again too. */
    private void onModelReplaced() {
        List<DurableSession> all = new ArrayList<>(live);
        all.addAll(waiting);
        replays.forEach(replay -> all.addAll(replay.sessions));
        logOut(all, "The gateway has restarted its model");
    }

    void add(DurableSession session) {
        if (session.orders().applied() < present()) {
            waiting.add(session);
            return;
        }
        continueAfter(present());
        live.add(session);
        session.orders().follow(router);
        session.onCaughtUp();
    }

    void remove(DurableSession session) {
        session.orders().unfollow();
        live.remove(session);
        waiting.remove(session);
        replays.forEach(replay -> replay.sessions.remove(session));
    }

    /** Starts one replay for all sessions that have come since the last call, and continues the others. */
    public void passTime() {
        List.copyOf(replays).forEach(SharedReplay::proceed);
        // A user gets one replay at a time, so that one user's slow sessions cannot occupy all replays.
        Set<String> served = replays.stream()
                .flatMap(replay -> replay.sessions.stream())
                .map(DurableSession::user)
                .collect(Collectors.toSet());
        List<DurableSession> next = waiting.stream()
                .filter(session -> !served.contains(session.user()))
                .toList();
        if (!next.isEmpty() && replays.size() < MAX_REPLAYS) {
            SharedReplay replay = new SharedReplay(new ArrayList<>(next));
            next.forEach(waiting::remove);
            replays.add(replay);
            replay.start();
        }
    }

    /** Completes when no replay uses the exchange. */
    Future<?> stop() {
        replays.forEach(SharedReplay::finish);
        return Future.all(replays.stream().map(replay -> replay.ended.future()).toList());
    }

    private long present() {
        return gateway.exchange().model().applied();
    }

    /** The router also reads without sessions, because the next one may begin between an order and its options. */
    private void routeLive(long number, DirectBuffer buffer, int offset) {
        continueAfter(number - 1);
        route(router, live, buffer, offset);
    }

    private void continueAfter(long number) {
        if (live.isEmpty() && router.number() != number) {
            router = new ReportRouter(number);
        }
    }

    private static void route(ReportRouter to, Collection<DurableSession> sessions, DirectBuffer buffer, int offset) {
        try {
            to.onOutput(buffer, offset);
        } catch (RuntimeException fault) {
            LOG.error("cannot report output {}", to.number(), fault);
            List.copyOf(sessions).forEach(session -> session.onLost("its state may be incomplete"));
        }
    }

    private static void logOut(Collection<DurableSession> sessions, String why) {
        List.copyOf(sessions).forEach(session -> session.logOut(why));
    }

    private final class SharedReplay implements Outputs.Consumer, Agent {
        private final List<DurableSession> sessions;
        private final ReportRouter behind;
        private final OutputQueue queue = new OutputQueue(QUEUE, gateway.context(), this);
        private final Promise<Void> ended = Promise.promise();
        private final FollowedOutputs outputs;
        private Runnable stop = () -> {};
        private boolean finished;
        private boolean failed;
        private int held;

        SharedReplay(List<DurableSession> sessions) {
            this.sessions = sessions;
            behind = new ReportRouter(sessions.stream()
                    .mapToLong(session -> session.orders().applied())
                    .min()
                    .orElseThrow());
            outputs = gateway.outputs().complete(behind.number() + 1);
        }

        void start() {
            sessions.forEach(session -> session.orders().follow(behind));
            stop = gateway.outputs()
                    .runtime()
                    .repeat(this, MAX_PAUSE, fault -> LOG.error("a replay has failed", fault));
        }

        @Override
        public int doWork() {
            try {
                return failed || queue.size() > QUEUE / 2 ? 0 : outputs.poll(queue);
            } catch (RuntimeException failure) {
                failed = true;
                queue.end(failure);
                return 0;
            }
        }

        @Override
        public void onClose() {
            outputs.close();
        }

        @Override
        public String roleName() {
            return "fix-replay";
        }

        @Override
        public void onOutput(long number, DirectBuffer buffer, int offset, int length) {
            route(behind, sessions, buffer, offset);
            if (number >= present()) {
                finish().forEach(OutputFeed.this::add);
            } else if (number % QUEUE == 0) {
                List.copyOf(sessions).forEach(session -> session.onReplayed(number));
                if (!isWanted()) {
                    queue.hold();
                }
            }
        }

        void proceed() {
            if (sessions.isEmpty()) {
                finish();
                replays.removeIf(
                        replay -> replay.finished && replay.ended.future().isComplete());
            } else if (isWanted()) {
                held = 0;
                queue.release();
            } else if (sessions.stream().map(DurableSession::user).distinct().count() > 1) {
                leaveSlowUserBehind();
            } else if (++held > MAX_HELD) {
                logOut(
                        sessions.stream()
                                .filter(session -> !session.isWritable())
                                .toList(),
                        "The client is reading too slowly");
            }
        }

        /** The user's sessions move to a later replay, where they delay no other user. */
        private void leaveSlowUserBehind() {
            String slow = sessions.stream()
                    .filter(session -> !session.isWritable())
                    .findFirst()
                    .orElseThrow()
                    .user();
            List<DurableSession> left = sessions.stream()
                    .filter(session -> session.user().equals(slow))
                    .toList();
            sessions.removeAll(left);
            left.forEach(session -> session.orders().unfollow());
            waiting.addAll(left);
            proceed();
        }

        private boolean isWanted() {
            return sessions.stream().allMatch(DurableSession::isWritable);
        }

        @Override
        public void onEnd(RuntimeException reason) {
            LOG.warn("cannot replay the outputs after {} for FIX sessions", behind.number(), reason);
            if (!(reason instanceof OutputsPurgedException)) {
                logOut(finish(), "The exchange's outputs cannot be read");
                return;
            }
            for (DurableSession session : finish()) {
                if (session.orders().applied() == behind.number()) {
                    session.skipLostOutputs();
                }
                add(session);
            }
        }

        /** Ends the replay, and returns its sessions. */
        private List<DurableSession> finish() {
            queue.close();
            if (!finished) {
                finished = true;
                // The stop waits for the reader's thread, which an event loop must not do.
                gateway.outputs().runtime().runOnce("fix-replay-close", () -> {
                    stop.run();
                    gateway.context().runOnContext(later -> ended.complete());
                });
            }
            List<DurableSession> all = List.copyOf(sessions);
            sessions.clear();
            all.forEach(session -> session.orders().unfollow());
            return all;
        }
    }
}
