package dev.bourse.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Injects faults while orders and reports are in flight. One thread. */
final class FixRun {
    private static final int ROUNDS = 20;
    private static final long ROUND_MILLIS = 5;
    private static final int SECONDS = 180;

    private final Await await = new Await();
    private final FixProcesses processes;
    private final List<FixTrader> traders;
    private final RunContext context;
    private long shares;

    FixRun(FixProcesses processes, List<FixTrader> traders, RunContext context) {
        this.processes = processes;
        this.traders = traders;
        this.context = context;
    }

    /** Trades before and after a fault, and throws an exception unless each report arrives exactly once. */
    void tradeThrough(String what, Runnable fault) {
        trade();
        long start = System.nanoTime();
        fault.run();
        trade();
        context.report("waiting until the reports have arrived after " + what);
        BooleanSupplier settled =
                () -> traders.stream().allMatch(trader -> trader.reports().isSettled());
        for (int second = 0; second < SECONDS && !await.until(settled, 1); second++) {
            traders.forEach(FixTrader::sendHeartbeat);
        }
        if (!settled.getAsBoolean()) {
            throw context.abortAsStalled("reports are missing " + SECONDS + " s after " + what + ": " + faults() + " "
                    + processes.cluster().unready());
        }
        if (!faults().isEmpty()) {
            throw new IllegalStateException("after " + what + ": " + faults() + " "
                    + processes.cluster().unready());
        }
        context.report(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) + " ms after " + what + ", all "
                + traders.stream().mapToInt(trader -> trader.reports().count()).sum() + " reports are exact");
    }

    void kill(String name) {
        processes.kill(name);
    }

    void restart(String name) {
        processes.restart(name);
    }

    void killAndRestart(String name) {
        kill(name);
        trade();
        restart(name);
    }

    /** Kills PostgreSQL, and restarts it only after all reports are exact, also those of further faults. */
    void withoutDatabase(Runnable faults) {
        tradeThrough("SIGKILL of PostgreSQL", processes.database()::kill);
        faults.run();
        processes.startDatabase();
    }

    /** Waits until a node leads, and returns its name. */
    String leader() {
        List<String> leaders = new ArrayList<>();
        require("a node leads", () -> leaders.addAll(processes.leaders()));
        return leaders.getFirst();
    }

    /** The shares that the buyer has ordered. */
    long shares() {
        return shares;
    }

    List<String> faults() {
        return traders.stream()
                .flatMap(trader -> trader.reports().faults().stream())
                .toList();
    }

    void require(String what, BooleanSupplier condition) {
        context.report("waiting until " + what);
        context.await(what, condition, processes.cluster()::unready);
    }

    private void trade() {
        for (int round = 0; round < ROUNDS; round++) {
            await.sleep(ROUND_MILLIS);
            traders.forEach(FixTrader::trade);
            shares += FixTrader.SHARES;
        }
    }
}
