package dev.bourse.chaos;

import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Puts {@code bourse sandbox} and {@code bourse crashtest} in front of an unchanged bot, as its user would. It must
 * trade under both, and meet no unsupported call. What the crash test finds is the bot's fault, and is only reported.
 */
final class RealBotRun {
    static final String SCENARIO = "real-bots";

    private static final Pattern ANNOUNCEMENT = Pattern.compile("trades as (\\S+) .* at (\\S+)/#token=(\\S+)");
    private static final Pattern PLACED_ORDERS = Pattern.compile("^It placed [1-9]");
    private static final Pattern ORDER_ID = Pattern.compile("\"orderId\":[^,}]+");
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final long POLL_MILLIS = 1_000;

    private final RealBot bot;
    private final RunContext context;
    private final Path logs;
    private final ProcessBuilder process;
    private final List<String> bourse;
    private final List<String> printed = new CopyOnWriteArrayList<>();
    private final List<String> faults = new ArrayList<>();

    private RealBotRun(RealBot bot, RunContext context) throws IOException {
        this.bot = bot;
        this.context = context;
        logs = context.folder().resolve(bot.name());
        process = MarketSite.command(Files.createDirectories(logs.resolve("home")), context, List.of());
        process.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        bourse = List.copyOf(process.command());
    }

    /** The reason why the scenario cannot run, empty if it can. */
    static Optional<String> impossible(List<RealBot> bots) {
        if (bots.isEmpty()) {
            return Optional.of("it needs --freqtrade or --hummingbot");
        }
        Program.Result namespaces = Program.run("unshare", "--user", "--map-root-user", "--net", "true");
        return namespaces.code() == 0 ? Optional.empty() : Optional.of("it needs namespaces: " + namespaces.text());
    }

    /** Runs the scenario, and returns its faults. */
    static List<String> runAll(List<RealBot> bots, RunContext context) throws IOException, InterruptedException {
        List<String> faults = new ArrayList<>();
        for (RealBot bot : bots) {
            new RealBotRun(bot, context).run().forEach(fault -> faults.add(bot.name() + ": " + fault));
        }
        return faults;
    }

    private List<String> run() throws IOException, InterruptedException {
        try {
            report("runs with " + bot.python());
            List<String> program = bot.prepare(process);
            // The crash test comes first, because only the sandbox leaves the bot's trades in its files.
            crashTest(program);
            tradeInSandbox(program);
            printed.stream().filter(line -> line.contains("Not supported: ")).forEach(faults::add);
            return faults;
        } finally {
            // The copy of a package is large. What the bot has written stays with the logs.
            IoUtil.delete(new File(process.directory(), bot.name()), true);
        }
    }

    private void tradeInSandbox(List<String> program) throws IOException {
        ChildProcess sandbox = start(List.of("sandbox"), program, _ -> {});
        Process running = sandbox.process();
        try {
            context.await(bot.name() + " has traded", () -> !running.isAlive() || hasTraded(), () -> "see " + logs);
            boolean traded = running.isAlive() && Processes.signal(running.pid(), "TERM");
            context.await(bot.name() + " has stopped", sandbox.logged()::isDone, () -> "see " + logs);
            if (traded) {
                report("has traded in the sandbox");
            } else {
                faults.add("it ended before it had traded, see " + logs.resolve("sandbox.log"));
            }
        } finally {
            Processes.killTree(running);
        }
    }

    /** Whether two of its orders have traded. A market maker can wait for minutes until both sides have. */
    private boolean hasTraded() {
        new Await().sleep(POLL_MILLIS);
        return printed.stream()
                .map(ANNOUNCEMENT::matcher)
                .filter(Matcher::find)
                .flatMap(found -> executions(found.group(2), found.group(3), found.group(1)).stream())
                .anyMatch(all -> ORDER_ID.matcher(all)
                                .results()
                                .map(MatchResult::group)
                                .distinct()
                                .count()
                        > 1);
    }

    private static Optional<String> executions(String url, String token, String trader) {
        String body = JsonObject.of("trader", trader).encode();
        return HttpProbe.call("POST", url + "/v1/sandbox/session", token, body, TIMEOUT_MILLIS)
                .map(session -> new JsonObject(session).getString("accessToken"))
                .flatMap(access -> HttpProbe.call("GET", url + "/v1/execution", access, "", TIMEOUT_MILLIS));
    }

    private void crashTest(List<String> program) throws IOException, InterruptedException {
        List<String> command = List.of(
                "crashtest",
                "--seed=" + context.seed(),
                "--seeds=" + context.size().choose(6, 2),
                "--duration=15s",
                "--report=" + logs);
        ChildProcess test = start(command, program, this::report);
        try {
            int code = test.process().waitFor();
            test.logged().join();
            if (printed.stream().noneMatch(PLACED_ORDERS.asPredicate())) {
                faults.add("it placed no order in the crash test");
            } else if (code != 0
                    && !(Set.of(CrashReport.FAILED, CrashReport.INCOMPLETE).contains(code)
                            && Files.exists(logs.resolve("junit.xml")))) {
                faults.add("the crash test gave no verdict, and has the exit code " + code);
            }
        } finally {
            Processes.killTree(test.process());
        }
    }

    private ChildProcess start(List<String> command, List<String> program, Consumer<String> lines) throws IOException {
        process.command(Stream.of(bourse, command, List.of("--"), program)
                .flatMap(List::stream)
                .toList());
        return ChildProcess.start(process, logs.resolve(command.getFirst() + ".log"), lines.andThen(printed::add));
    }

    private void report(String line) {
        context.report(bot.name() + ": " + line);
    }
}
