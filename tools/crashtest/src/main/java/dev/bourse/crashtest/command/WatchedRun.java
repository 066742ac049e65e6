package dev.bourse.crashtest.command;

import dev.bourse.crashtest.CrashTest;
import dev.bourse.crashtest.SandboxPool;
import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.platform.process.Program;
import dev.bourse.sandbox.Sandbox;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** One run that the user watches on the page. A line on standard input starts the run, and another ends the sandbox. */
final class WatchedRun {
    private static final String OPEN = "{ xdg-open \"$0\" || open \"$0\"; } </dev/null >/dev/null 2>&1 &";

    private WatchedRun() {}

    static SeedResult run(CrashTest test, Trial trial, Baseline baseline, Consumer<String> out) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        SandboxPool.Member member = test.sandboxes().start(trial, /* page= */ true);
        Sandbox sandbox = member.sandbox();
        String page = sandbox.url() + "/#token=" + sandbox.token();
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
            Program.run("sh", "-c", OPEN, page);
        }
        out.accept("The web UI is at " + page + "\nPress Enter to start the bot.");
        in.readLine();
        TrialResult run = test.run(member, trial, baseline);
        SeedResult result = SeedResult.of(run);
        out.accept(CrashReport.lastOutput(run) + CrashReport.line(result) + "\nPress Enter to stop the sandbox.");
        in.readLine();
        return result;
    }
}
