package dev.bourse.sandbox.command;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxTrader;
import dev.bourse.sandbox.seal.FileChanges;
import dev.bourse.sandbox.seal.ProgramNetwork;
import dev.bourse.sandbox.seal.SealedNetwork;
import dev.bourse.sandbox.seal.WritablePaths;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bourse sandbox}: runs a sandbox until its program or the process ends. There is nothing to save then. */
@Command(
        name = "sandbox",
        description = {
            "Run a simulated exchange for testing trading bots.",
            "It keeps nothing on disk, and prints its address and keys when it is ready.",
            "Given a command, it runs the bot in an isolated network that routes Binance and"
                    + " Alpaca hosts to the sandbox and blocks everything else, and exits with the bot's"
                    + " exit code.",
            "The bot cannot see other processes. Its file changes are listed and discarded on exit."
        })
public final class SandboxCommand implements Callable<Integer> {
    private static final int USUAL_PORT = 8080;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PROGRAM", description = "The command that starts the bot, after --.")
    private List<String> program = List.of();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "HTTP port. FIX and the binary protocol use the next two, and 0 picks free ports"
                    + " (default: 8080, or 0 with a bot).")
    private @Nullable Integer port;

    @Option(names = "--host", paramLabel = "HOST", description = "Address to listen on (default: 127.0.0.1).")
    private @Nullable String host;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "Seed for the simulated market (default: random, printed at startup).")
    private @Nullable Long seed;

    @Option(names = "--paused", description = "Pause the market clock at startup and after each reset.")
    private boolean paused;

    @Option(names = "--json", description = "Print only the address and keys, as one line of JSON.")
    private boolean json;

    @Option(
            names = "--until-eof",
            description = "Exit when standard input closes, so that the sandbox stops with its parent process.")
    private boolean untilEof;

    @Option(
            names = "--write",
            paramLabel = "PATH",
            description = "Keep the bot's changes to this file or directory. '/' turns file isolation off.")
    private List<String> write = List.of();

    @Mixin
    private final SandboxMarketOptions market = new SandboxMarketOptions();

    @Mixin
    private final SealOptions network = new SealOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!program.isEmpty()) {
            return runProgram();
        }
        if (network.isGiven() || !write.isEmpty()) {
            throw new IllegalArgumentException("--allow, --write and --unsealed require a command after --");
        }
        Sandbox sandbox = start(USUAL_PORT);
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (json) {
            out.println(JsonObject.of(
                            "url",
                            sandbox.url(),
                            "token",
                            sandbox.token(),
                            "seed",
                            sandbox.market().seed())
                    .mergeIn(sandbox.access()));
        } else {
            announce(sandbox, out);
        }
        out.flush();
        if (!untilEof) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> listUnsupported(sandbox), "unsupported-calls"));
            return Application.RUNNING;
        }
        try (market) {
            System.in.transferTo(OutputStream.nullOutputStream());
            sandbox.stop().await();
        }
        listUnsupported(sandbox);
        return 0;
    }

    private Sandbox start(int usualPort) throws IOException {
        SandboxOptions options = market.read()
                .withPort(Objects.requireNonNullElse(port, usualPort))
                .withPaused(paused)
                .withPage(true);
        options = host == null ? options : options.withHost(host);
        options = seed == null ? options : options.withSeed(seed);
        return Sandbox.start(options).await();
    }

    private int runProgram() throws IOException, InterruptedException {
        if (!Objects.requireNonNull(spec)
                .commandLine()
                .getParseResult()
                .originalArgs()
                .contains("--")) {
            throw new IllegalArgumentException(
                    "the bot's command must follow --, as in 'bourse sandbox -- " + program.getFirst() + "'");
        }
        if (json || untilEof) {
            throw new IllegalArgumentException(
                    "--json and --until-eof are not allowed with a bot, because the bot uses standard"
                            + " input and output");
        }
        if (Program.run("sh", "-c", "command -v -- \"$0\"", program.getFirst()).code() != 0) {
            throw new IllegalArgumentException(
                    "the command must be on the PATH or be an executable file, but is '" + program.getFirst() + "'");
        }
        ProgramNetwork.Opener opener = network.read(this::tell);
        WritablePaths writable = WritablePaths.of(write);
        try (market) {
            // Many bots have a server of their own on port 8080.
            Sandbox sandbox = start(0);
            try (ProgramNetwork opened = opener.open(sandbox)) {
                return opened instanceof SealedNetwork sealed
                        ? runIsolated(sandbox, sealed, writable)
                        : ForegroundProgram.run(prepare(sandbox, opened));
            } finally {
                listUnsupported(sandbox);
                sandbox.stop().await();
            }
        }
    }

    private int runIsolated(Sandbox sandbox, SealedNetwork sealed, WritablePaths writable)
            throws IOException, InterruptedException {
        if (writable.contains(Path.of("/"))) {
            tell("Warning: with --write /, the bot changes your real files.");
            return ForegroundProgram.runInNewSession(prepare(sandbox, sealed), sealed);
        }
        FileChanges changes = sealed.isolateFiles(program, writable);
        tell("File changes outside of --write paths stay in memory (up to " + ProgramNetwork.MAX_BYTES / 1_000_000
                + " MB) and are discarded on exit.");
        writable.existing().stream()
                .filter(Files::isRegularFile)
                .forEach(file -> tell("The bot can write " + file
                        + ", but needs --write for its directory to replace or delete it."));
        int code = ForegroundProgram.runInNewSession(prepare(sandbox, sealed), sealed);
        sealed.killAll();
        changes.saveWritable();
        List<String> discarded = changes.discarded();
        if (!discarded.isEmpty()) {
            tell("Discarded these file changes. To keep a path next time, use --write PATH.");
            discarded.forEach(line -> tell("  " + line));
        }
        return code;
    }

    private ProcessBuilder prepare(Sandbox sandbox, ProgramNetwork opened) throws IOException {
        ProcessBuilder command = opened.program(program);
        command.environment().putAll(sandbox.environment());
        command.environment().put("BOURSE_TOKEN", sandbox.token());
        tell("The bot trades as " + sandbox.traders().getFirst().name() + " with seed "
                + sandbox.market().seed() + ". Watch it at " + sandbox.url() + "/#token=" + sandbox.token());
        return command;
    }

    private void listUnsupported(Sandbox sandbox) {
        sandbox.unsupportedCalls().forEach(call -> tell("Not supported: " + call));
    }

    /** The standard output belongs to the program, or to the reader of {@code --json}. */
    private void tell(String line) {
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        err.println("bourse: " + line);
        err.flush();
    }

    private static void announce(Sandbox sandbox, PrintWriter out) {
        for (SandboxTrader trader : sandbox.traders()) {
            out.printf("Trader   %s%n  key    %s%n  secret %s%n", trader.name(), trader.key(), trader.secret());
        }
        out.println("Token    " + sandbox.token());
        out.println("Seed     " + sandbox.market().seed());
        out.println("Ports    " + sandbox.fixPort() + " for FIX, " + sandbox.binaryPort() + " for the binary protocol");
        out.println("Web UI   " + sandbox.url() + "/#token=" + sandbox.token());
        out.println();
        out.println("The sandbox is ready at " + sandbox.url());
    }
}
