package dev.bourse.chaos;

import java.util.stream.IntStream;

/**
 * The scenario {@code lost-answers}: all messages from the leader to the clients are dropped, while other traffic
 * passes. A fault ends only when its orders are answered, so they are answered while the loss lasts. One thread.
 */
final class LostAnswers {
    /** Longer than any timeout of a connection. */
    private static final long LOST_MILLIS = 15_000;

    private final ExchangeRun run;
    private final ThreeMachines machines;
    private int unheard;

    private LostAnswers(ExchangeRun run) {
        this.run = run;
        machines = (ThreeMachines) run.environment();
    }

    static ExchangeScenario scenario() {
        return new ExchangeScenario("lost-answers", true, run -> new LostAnswers(run).play());
    }

    private void play() {
        run.injectFault("the leader's answers are lost", this::lose);
        run.injectFault("they are still lost", () -> run.sleep(LOST_MILLIS));
        run.injectFault("they arrive again", () -> {
            machines.deliverAnswers(unheard);
            run.await("the clients return to the leader", () -> others().allMatch(node -> relayed(node) == 0));
        });

        run.injectFault("the leader's answers are lost", this::lose);
        int relay = others().filter(node -> relayed(node) > 0).findFirst().orElse((unheard + 1) % ExchangeRun.NODES);
        run.injectFault("SIGKILL of the relay", () -> run.kill(relay));
        run.restart(relay);
        run.injectFault("SIGKILL of the leader behind a relay", () -> run.kill(unheard));
        machines.deliverAnswers(unheard);
        run.restart(unheard);
    }

    private void lose() {
        unheard = run.leader();
        machines.loseAnswers(unheard);
        run.await("the followers relay", () -> {
            // A busy machine has elections without any fault.
            int leader = run.leader();
            if (leader != unheard) {
                machines.deliverAnswers(unheard);
                unheard = leader;
                machines.loseAnswers(leader);
            }
            return others().mapToLong(this::relayed).sum() >= ExchangeCommands.CLIENTS;
        });
    }

    private IntStream others() {
        return IntStream.range(0, ExchangeRun.NODES).filter(node -> node != unheard);
    }

    private long relayed(int node) {
        return run.metric(node, "bourse_exchange_clients_relayed");
    }
}
