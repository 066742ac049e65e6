package dev.bourse.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import quickfix.ConfigError;

/**
 * Faults while two foreign FIX clients trade with each other.
 *
 * @param nodes nodes of the exchange
 * @param acceptors FIX processes
 */
record FixScenario(String name, int nodes, int acceptors, Consumer<FixRun> script) {
    static List<FixScenario> all() {
        return List.of(restart(), failover());
    }

    /** One process of each kind, which restarts after its kill. */
    static FixScenario restart() {
        return new FixScenario("fix-restart", 1, 1, run -> {
            run.tradeThrough("SIGKILL of the FIX process", () -> run.killAndRestart("fix-0"));
            run.withoutDatabase(
                    () -> run.tradeThrough("SIGKILL of the leader", () -> run.killAndRestart(run.leader())));
        });
    }

    /** The sessions move between two FIX processes, and the exchange elects other leaders. */
    private static FixScenario failover() {
        return new FixScenario("fix-failover", 3, 2, run -> {
            run.tradeThrough("SIGKILL of the first FIX process", () -> run.kill("fix-0"));
            run.restart("fix-0");
            run.tradeThrough("SIGKILL of the second FIX process", () -> run.kill("fix-1"));
            run.restart("fix-1");
            String leader = run.leader();
            run.tradeThrough("SIGKILL of the leader", () -> run.kill(leader));
            run.restart(leader);

            String successor = run.leader();
            run.withoutDatabase(
                    () -> run.tradeThrough("SIGKILL of the leader and a FIX process, without PostgreSQL", () -> {
                        run.kill(successor);
                        run.kill("fix-0");
                    }));
        });
    }

    /** Runs the scenario, and returns the faults in its result. */
    List<String> run(RunContext context) throws IOException, ConfigError {
        Path logs = context.folder();
        try (FixProcesses processes = new FixProcesses(context, nodes, acceptors)) {
            Path program = CppSeller.build(logs);
            FixMarket market = processes.start();
            FixMarket.Login buyerLogin = market.trader("buyer");
            FixMarket.Login sellerLogin = market.trader("seller");
            try (BanzaiBuyer buyer = new BanzaiBuyer(buyerLogin, processes.ports(), logs);
                    CppSeller seller = new CppSeller(program, sellerLogin, processes.ports(), logs)) {
                FixRun run = new FixRun(processes, List.of(buyer, seller), context);
                run.tradeThrough("the logons", () -> {});
                script.accept(run);
                run.require("Banzai shows each execution once", () -> buyer.shownExecutions() == run.shares());
                run.require(
                        "the balances agree with the reports",
                        () -> market.hasGained(buyerLogin, run.shares())
                                && market.hasGained(sellerLogin, -run.shares()));
                processes.archiveClasses();
                context.report("waiting until the clients have stopped");
                return run.faults();
            }
        }
    }
}
